package io.timecoin.operator.controller.jobs;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.ObjectStoreSpec;
import io.timecoin.operator.controller.objectstore.UploadStatus;
import io.timecoin.operator.controller.observe.NodeAddresses;
import io.timecoin.operator.controller.observe.VersionCache;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the uploaders of continuous backups for their status. Thread-safe. */
public final class UploaderPoll {
    /** A reconcile waits for the answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_ANSWER_BYTES = 16 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(UploaderPoll.class);

    /** The uploader of an earlier operator runs until its Pod is replaced. */
    private static final JsonMapper JSON =
            JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    /** By network and store, so that an uploader that is down or has restarted does not make the lag unknown. */
    private final VersionCache<Instant> completeUntil = new VersionCache<>();

    /** Returns the status of a running Pod that uploads to this store; empty if none answers. */
    Optional<UploadStatus> poll(List<Pod> pods, ObjectStoreSpec store) {
        List<String> place = Stream.of(store.url(), store.endpoint()).flatMap(Stream::ofNullable).toList();
        return pods.stream()
                .filter(pod -> pod.getSpec().getContainers().stream().anyMatch(one -> one.getArgs().containsAll(place)))
                .filter(pod -> JobOutcome.isInPhase(pod, "Running"))
                .flatMap(pod -> NodeAddresses.ofPods().of(pod, UploadStatus.PORT).stream())
                .flatMap(address -> poll(address).stream())
                .findFirst();
    }

    private static Optional<UploadStatus> poll(URI address) {
        try {
            URLConnection request = address.resolve("/").toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            request.setReadTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            try (InputStream in = request.getInputStream()) {
                return Optional.of(JSON.readValue(in.readNBytes(MAX_ANSWER_BYTES), UploadStatus.class));
            }
        } catch (IOException e) {
            LOG.debug("the uploader at {} does not answer: {}", address, e.getMessage());
            return Optional.empty();
        }
    }

    /** Records a reported time, and returns the latest one that is known for this store. */
    Optional<Instant> latest(TimeNetwork network, ObjectStoreSpec store, Optional<Instant> reported) {
        String uid = network.getMetadata().getUid();
        String place = store.endpoint() + " " + store.url();
        Optional<Instant> latest =
                Stream.concat(completeUntil.find(uid, place).stream(), reported.stream())
                        .max(Comparator.naturalOrder());
        latest.ifPresent(time -> completeUntil.put(uid, place, time));
        return latest;
    }
}

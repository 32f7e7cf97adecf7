package io.timecoin.operator.controller.status;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.platform.SpecSecrets;
import io.timecoin.operator.platform.kubernetes.Inheritance;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Emits Kubernetes events for a TimeNetwork, and logs them. It is not thread-safe. */
public final class EventRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

    private final KubernetesClient client;
    private final TimeNetwork network;
    private long lastEpochNanos;

    public EventRecorder(KubernetesClient client, TimeNetwork network) {
        this.client = client;
        this.network = network;
    }

    /** Emits an event of the rollout core. */
    public void emit(RolloutEvent event, Instant now) {
        emit(event.reason().text(), event.message(), event.reason().isWarning(), now);
    }

    /** Emits an event. Events are best effort: a failed write is only logged. */
    public void emit(String reason, String text, boolean warning, Instant now) {
        String message = SpecSecrets.of(network).apply(text);
        LOG.info("{}: {}", reason, message);
        try {
            client.resource(event(reason, message, warning, now)).create();
        } catch (KubernetesClientException e) {
            LOG.warn("the event {} could not be written: {}", reason, e.getMessage());
        }
    }

    /**
     * Timestamps have whole seconds, and kubectl lists the events of one second by name. So names ascend, as those of
     * Kubernetes do.
     */
    private String nextName(Instant now) {
        lastEpochNanos = Math.max(lastEpochNanos + 1, ChronoUnit.NANOS.between(Instant.EPOCH, now));
        return "%s.%016x".formatted(network.getMetadata().getName(), lastEpochNanos);
    }

    private Event event(String reason, String message, boolean warning, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectMeta metadata =
                new ObjectMetaBuilder()
                        .withName(nextName(now))
                        .withNamespace(network.getMetadata().getNamespace())
                        .build();
        return new EventBuilder()
                .withMetadata(Inheritance.of(network).addTo(metadata))
                .withNewInvolvedObject()
                .withApiVersion(network.getApiVersion())
                .withKind(network.getKind())
                .withName(network.getMetadata().getName())
                .withNamespace(network.getMetadata().getNamespace())
                .withUid(network.getMetadata().getUid())
                .endInvolvedObject()
                .withType(warning ? "Warning" : "Normal")
                .withReason(reason)
                .withMessage(message)
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(1)
                .withNewSource()
                .withComponent(Applier.FIELD_MANAGER)
                .endSource()
                .build();
    }
}

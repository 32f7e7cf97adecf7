package io.timecoin.bench;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.timecoin.bench.metrics.UpgradeSteps;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Records the events, Pod deletions and logs of one upgrade on Kubernetes, in the form that {@link UpgradeSteps} reads.
 */
final class UpgradeRecorder implements AutoCloseable {
    /** The command may learn of the completion before the event arrives. */
    private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(30);

    /** How much of a deleted Pod's log is read: more than the delay with which its deletion is noticed. */
    private static final int RECENT_SECONDS = 10;

    private final KubernetesClient client;
    private final String namespace;
    private final Map<String, String> labels;
    private final Clock clock;
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    /** The log of each deleted Pod, by its UID. */
    private final Map<String, Future<List<String>>> oldLogs = new ConcurrentHashMap<>();

    private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();
    private final List<SharedIndexInformer<?>> informers;

    /** Starts to record. Events have times in whole seconds, so each gets the time at which it arrives. */
    UpgradeRecorder(KubernetesClient client, TimeNetwork network, Clock clock) {
        this.client = client;
        this.namespace = network.getMetadata().getNamespace();
        this.labels = Labels.ofNetwork(network.getMetadata().getName());
        this.clock = clock;
        SharedIndexInformer<Event> events =
                client.v1()
                        .events()
                        .inNamespace(namespace)
                        .withField("involvedObject.uid", network.getMetadata().getUid())
                        .inform();
        Set<String> earlier = Set.copyOf(events.getStore().listKeys());
        events.addEventHandler(
                onChange(event -> {
                    if (!earlier.contains(Cache.metaNamespaceKeyFunc(event))) {
                        record(event.getReason() + ": " + event.getMessage());
                    }
                }));
        informers =
                List.of(events, client.pods().inNamespace(namespace).withLabels(labels).inform(onChange(this::onPod)));
    }

    private static <T> ResourceEventHandler<T> onChange(Consumer<T> handler) {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(T added) {
                handler.accept(added);
            }

            @Override
            public void onUpdate(T before, T after) {
                handler.accept(after);
            }

            @Override
            public void onDelete(T deleted, boolean finalStateUnknown) {}
        };
    }

    private void onPod(Pod pod) {
        if (isMasternode(pod) && pod.isMarkedForDeletion()) {
            oldLogs.computeIfAbsent(
                    pod.getMetadata().getUid(),
                    _ -> {
                        record(UpgradeSteps.POD_DELETED);
                        return readers.submit(() -> followUntilStopped(pod));
                    });
        }
    }

    /** The preflight has Pods too. */
    private static boolean isMasternode(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream().anyMatch(owner -> owner.getKind().equals("StatefulSet"));
    }

    private void record(String text) {
        lines.add(clock.instant() + " " + text);
    }

    /** A Pod's log disappears with it. */
    private List<String> followUntilStopped(Pod pod) throws IOException {
        try (LogWatch log = resource(pod).sinceSeconds(RECENT_SECONDS).watchLog();
                BufferedReader reader =
                        new BufferedReader(new InputStreamReader(log.getOutput(), StandardCharsets.UTF_8))) {
            return reader.lines().filter(line -> line.contains(UpgradeSteps.STOPPING)).limit(1).toList();
        }
    }

    private PodResource resource(Pod pod) {
        return client.pods().inNamespace(namespace).withName(pod.getMetadata().getName());
    }

    /** Returns the recording of an upgrade that has completed. */
    List<String> finish() throws InterruptedException, ExecutionException, TimeoutException {
        if (!Poller.until(EVENT_TIMEOUT, () -> lines.stream().anyMatch(line -> line.contains(" RolloutComplete")))) {
            throw CommandException.failed("benchmark aborted: no event RolloutComplete arrived");
        }
        List<String> recording = new ArrayList<>(lines);
        for (Future<List<String>> log : oldLogs.values()) {
            recording.addAll(log.get(EVENT_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        }
        client.pods().inNamespace(namespace).withLabels(labels).list().getItems().stream()
                .filter(UpgradeRecorder::isMasternode)
                .flatMap(pod -> resource(pod).getLog().lines())
                .filter(line -> line.startsWith("{"))
                .forEach(recording::add);
        return List.copyOf(recording);
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
        readers.shutdownNow();
    }
}

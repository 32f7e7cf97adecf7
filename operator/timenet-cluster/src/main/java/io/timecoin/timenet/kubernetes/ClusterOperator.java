package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.AnyNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Queries a cluster's operator Pods through the API server proxy. */
public final class ClusterOperator {
    private static final String RECONCILE_COUNT_METRIC = "time_operator_passes_seconds_count";

    /** Time for a deleted replica to exit and for its replacement to be scheduled and started. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final KubernetesClient client;

    /**
     * The metrics and log of one operator replica.
     *
     * @param metricsText the metrics in Prometheus text format
     * @param log the log since startup, one JSON object per line
     */
    public record Replica(String metricsText, String log) {}

    ClusterOperator(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Returns the leader's metrics in Prometheus text format.
     *
     * @throws CommandException if there is no leader
     */
    public String metrics() {
        return metricsOf(leader());
    }

    /** The leader is the replica that has reconciled a network. */
    private String leader() {
        return replicas().stream()
                .filter(pod ->
                        proxyGet(pod, "/metrics").filter(text -> text.contains(RECONCILE_COUNT_METRIC)).isPresent())
                .findFirst()
                .orElseThrow(() -> CommandException.failed("no operator replica is the leader"));
    }

    /**
     * Deletes every replica except the leader, and waits until a replacement is ready.
     *
     * @return that replacement
     */
    public Replica restartFollower() {
        String leader = leader();
        Set<String> before = Set.copyOf(replicas());
        before.stream().filter(pod -> !pod.equals(leader)).forEach(pod -> pods().withName(pod).delete());
        boolean ready = Poller.until(LIMIT, () -> readySince(before).isPresent());
        if (!ready) {
            throw CommandException.failed("no new replica of the operator is ready after " + LIMIT.toSeconds() + " s");
        }
        String started = readySince(before).orElseThrow();
        return new Replica(metricsOf(started), pods().withName(started).getLog());
    }

    private Optional<String> readySince(Set<String> before) {
        return replicas().stream()
                .filter(pod -> !before.contains(pod))
                .filter(pod -> proxyGet(pod, "/health/ready").filter(text -> text.contains("UP")).isPresent())
                .findFirst();
    }

    private String metricsOf(String pod) {
        return proxyGet(pod, "/metrics")
                .orElseThrow(() -> CommandException.failed(pod + " does not serve its metrics"));
    }

    private List<String> replicas() {
        return podsAmong(pods()).stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /** Lists the operator's Pods in one namespace or in all. */
    static List<Pod> podsAmong(AnyNamespaceOperation<Pod, PodList, PodResource> pods) {
        return pods.withLabel(Labels.APPLICATION, OperatorInstaller.NAME).list().getItems();
    }

    private NonNamespaceOperation<Pod, PodList, PodResource> pods() {
        return client.pods().inNamespace(OperatorInstaller.NAMESPACE);
    }

    /** Returns empty if the Pod does not respond. */
    private Optional<String> proxyGet(String pod, String path) {
        try {
            return Optional.ofNullable(
                    client.raw(
                            "/api/v1/namespaces/%s/pods/%s:8080/proxy%s"
                                    .formatted(OperatorInstaller.NAMESPACE, pod, path)));
        } catch (KubernetesClientException notYet) {
            return Optional.empty();
        }
    }
}

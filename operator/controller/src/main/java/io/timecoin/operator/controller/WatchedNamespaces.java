package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.quarkus.runtime.Quarkus;
import io.timecoin.operator.controller.metrics.OperatorMetrics;
import io.timecoin.operator.controller.observe.OptionalReads;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which of the configured namespaces the operator may watch. A deleted namespace takes its RoleBinding with it,
 * and one informer that is refused would stop the operator for all the others.
 */
final class WatchedNamespaces implements AutoCloseable {
    /** Shorter than the readiness probe's patience with an unhealthy informer. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(WatchedNamespaces.class);

    private final KubernetesClient client;
    private final Set<String> configured;
    private final OperatorMetrics metrics;
    private final ScheduledExecutorService checks =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("namespaces").factory());
    private volatile Set<String> watched;

    /**
     * Checks the permissions. If no namespace is accessible, it keeps them all, so that the start fails with the API
     * server's error.
     */
    WatchedNamespaces(KubernetesClient client, Set<String> configured, OperatorMetrics metrics) {
        this.client = client;
        this.configured = configured;
        this.metrics = metrics;
        this.watched = configured;
        if (configured.size() > 1) {
            update(accessible(configured));
        }
    }

    Set<String> watched() {
        return watched;
    }

    /** Returns the configured namespaces that are not watched, sorted. */
    List<String> missing() {
        return configured.stream().filter(namespace -> !watched.contains(namespace)).sorted().toList();
    }

    /** From now on, makes a started operator drop the namespaces that go, and watch those that return. */
    void follow(Operator operator) {
        if (configured.size() > 1) {
            var _ =
                    checks.scheduleWithFixedDelay(
                            () -> check(operator),
                            CHECK_INTERVAL.toSeconds(),
                            CHECK_INTERVAL.toSeconds(),
                            TimeUnit.SECONDS);
        }
    }

    /** Healthy informers prove their permission, so an idle operator sends no request for them. */
    private void check(Operator operator) {
        Set<String> next = new TreeSet<>();
        try {
            next.addAll(operator.getRuntimeInfo().allEventSourcesAreHealthy() ? watched : accessible(watched));
            next.addAll(accessible(missing()));
        } catch (KubernetesClientException e) {
            LOG.warn("the watched namespaces cannot be checked: {}", e.getMessage());
            return;
        }
        if (update(next)) {
            try {
                operator.getRegisteredControllers().forEach(controller -> controller.changeNamespaces(watched));
                missing().forEach(metrics::removeNamespace);
            } catch (RuntimeException e) {
                // The SDK stops reconciling for the change, and does not resume if it fails.
                LOG.error("the watched namespaces cannot be changed, so the operator restarts", e);
                Quarkus.asyncExit(1);
            }
        }
    }

    private boolean update(Set<String> next) {
        if (next.isEmpty() || next.equals(watched)) {
            return false;
        }
        for (String namespace : configured) {
            if (next.contains(namespace) && !watched.contains(namespace)) {
                LOG.info("namespace {} is back, and is watched again", namespace);
            } else if (!next.contains(namespace) && watched.contains(namespace)) {
                LOG.warn(
                        "namespace {} is not watched, because it or its RoleBinding does not exist: create both, or remove it from watchNamespaces",
                        namespace);
            }
        }
        watched = Set.copyOf(next);
        return true;
    }

    private Set<String> accessible(Collection<String> namespaces) {
        ListOptions one = new ListOptionsBuilder().withLimit(1L).build();
        return namespaces.stream()
                .filter(namespace ->
                        OptionalReads.unlessForbidden(() ->
                                        Optional.of(
                                                client.resources(StoredNetwork.class).inNamespace(namespace).list(one)))
                                .isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }
}

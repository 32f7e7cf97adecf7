package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.quarkus.runtime.Quarkus;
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
 *
 * <p>The operator restarts when they change. The SDK can change them in place, but it then misses the end of a running
 * reconcile, and never reconciles that network again.
 */
final class WatchedNamespaces implements AutoCloseable {
    /** Shorter than the readiness probe's patience with an unhealthy informer. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(WatchedNamespaces.class);

    private final KubernetesClient client;
    private final Set<String> configured;
    private final ScheduledExecutorService checks =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("namespaces").factory());
    private final Set<String> watched;

    /**
     * Checks the permissions. If no namespace is accessible, it keeps them all, so that the start fails with the API
     * server's error.
     */
    WatchedNamespaces(KubernetesClient client, Set<String> configured) {
        this.client = client;
        this.configured = configured;
        Set<String> accessible = configured.size() > 1 ? accessible(configured) : configured;
        this.watched = accessible.isEmpty() ? configured : accessible;
        for (String namespace : missing()) {
            LOG.warn(
                    "namespace {} is not watched, because it or its RoleBinding does not exist: create both, or remove it from watchNamespaces",
                    namespace);
        }
    }

    Set<String> watched() {
        return watched;
    }

    /** Returns the configured namespaces that are not watched, sorted. */
    List<String> missing() {
        return configured.stream().filter(namespace -> !watched.contains(namespace)).sorted().toList();
    }

    /** From now on, ends the process of a started operator when a namespace goes or returns. */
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
        if (next.isEmpty() || next.equals(watched)) {
            return;
        }
        for (String namespace : configured) {
            if (next.contains(namespace) && !watched.contains(namespace)) {
                LOG.info("namespace {} is back, so the operator restarts to watch it", namespace);
            } else if (!next.contains(namespace) && watched.contains(namespace)) {
                LOG.warn("namespace {} or its RoleBinding is gone, so the operator restarts without it", namespace);
            }
        }
        checks.shutdown();
        Quarkus.asyncExit();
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

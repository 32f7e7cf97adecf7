package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the networks whose reconcile is long overdue, whatever has lost or blocked it. Nothing else shows that: the
 * informers stay healthy, and the status stays as it was. Thread-safe.
 */
final class DueReconciles {
    /** Far longer than a reconcile, the longest backoff, and a wait for the SDK's threads together. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final LongSupplier nanoTime;
    private final Map<String, Long> dueByUid = new HashMap<>();
    private volatile Supplier<Stream<? extends HasMetadata>> networks = Stream::empty;

    /**
     * @param nanoTime a monotonic clock, because a step of the host's clock is no reason to restart
     */
    DueReconciles(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Sets the source of the networks that exist. */
    void follow(Supplier<Stream<? extends HasMetadata>> existing) {
        networks = existing;
    }

    /** Records that the next reconcile of a network is due after this delay. */
    synchronized void expect(HasMetadata network, Duration delay) {
        dueByUid.put(uid(network), nanoTime.getAsLong() + delay.toNanos());
    }

    /**
     * Returns the overdue networks as {@code namespace/name}, sorted, and forgets the deleted ones. A network that was
     * never reconciled is due from the first call that finds it, so only the leader may call this.
     */
    synchronized List<String> overdue() {
        long now = nanoTime.getAsLong();
        // The SDK does not reconcile a network whose deletion waits for a finalizer.
        List<? extends HasMetadata> live = networks.get().filter(network -> !network.isMarkedForDeletion()).toList();
        dueByUid.keySet().retainAll(live.stream().map(DueReconciles::uid).collect(Collectors.toSet()));
        return live.stream()
                .filter(network -> now - dueByUid.computeIfAbsent(uid(network), _ -> now) > PATIENCE.toNanos())
                .map(network -> network.getMetadata().getNamespace() + "/" + network.getMetadata().getName())
                .sorted()
                .toList();
    }

    private static String uid(HasMetadata network) {
        return network.getMetadata().getUid();
    }
}

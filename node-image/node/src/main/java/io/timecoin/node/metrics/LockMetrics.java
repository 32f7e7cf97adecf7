package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.timecoin.node.store.query.LockedPayments;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Exports how many locked payments the store holds. Thread-safe. */
public final class LockMetrics {
    /** A count reads them all from disk, and an attack can leave hundreds of megabytes. */
    private static final Duration RECOUNT_AFTER = Duration.ofMinutes(1);

    private record Count(LockedPayments payments, long atNanos) {}

    private final Supplier<LockedPayments> store;
    private final LongSupplier nanoTime;
    private Optional<Count> last = Optional.empty();

    private LockMetrics(Supplier<LockedPayments> store, LongSupplier nanoTime) {
        this.store = store;
        this.nanoTime = nanoTime;
    }

    /**
     * Registers the gauges.
     *
     * @param store called on a scraping thread
     * @param nanoTime a monotonic clock
     */
    public static void register(MeterRegistry registry, Supplier<LockedPayments> store, LongSupplier nanoTime) {
        LockMetrics locks = new LockMetrics(store, nanoTime);
        MetricFactory metrics = new MetricFactory(registry);
        metrics.functionGauge(
                "locked",
                "Payments on disk that hold locks and are in no block, counted once a minute",
                "payments",
                () -> locks.count().count());
        metrics.functionGauge(
                "locked.payments",
                "Serialized size of the payments that hold locks",
                "bytes",
                () -> locks.count().bytes());
    }

    private synchronized LockedPayments count() {
        long now = nanoTime.getAsLong();
        Count count =
                last.filter(known -> now - known.atNanos() < RECOUNT_AFTER.toNanos())
                        .orElseGet(() -> new Count(store.get(), now));
        last = Optional.of(count);
        return count.payments();
    }
}

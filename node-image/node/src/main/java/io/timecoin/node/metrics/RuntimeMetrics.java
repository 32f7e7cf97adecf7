package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.timecoin.node.finality.api.BusyCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Exports metrics of the runtime around the core, such as the event loop and the store. Thread-safe. */
public final class RuntimeMetrics {
    /** A step takes microseconds; one above 100 ms delays votes. */
    private static final Duration[] STEP_BUCKETS = {
        Duration.ofNanos(100_000),
        Duration.ofMillis(1),
        Duration.ofMillis(10),
        Duration.ofMillis(100),
        Duration.ofSeconds(1)
    };

    /** A synced write takes about a millisecond on a fast disk and tens on a slow one. */
    private static final Duration[] WRITE_BUCKETS = {
        Duration.ofMillis(1), Duration.ofMillis(5), Duration.ofMillis(20), Duration.ofMillis(100), Duration.ofSeconds(1)
    };

    /** A verification takes a few hundred microseconds on an idle CPU. */
    private static final Duration[] CHECK_BUCKETS = {
        Duration.ofNanos(200_000), Duration.ofMillis(1), Duration.ofMillis(10)
    };

    /** Two message delays and a synced write: milliseconds on a LAN, tenths of a second across the world. */
    private static final Duration[] FINALITY_BUCKETS = {
        Duration.ofMillis(10), Duration.ofMillis(50), Duration.ofMillis(250), Duration.ofSeconds(1)
    };

    private final MetricFactory metrics;
    private final Timer steps;
    private final Timer writes;
    private final Timer checks;
    private final Timer finality;
    private final CountersByKind<BusyCause> busy;

    public RuntimeMetrics(MeterRegistry registry) {
        metrics = new MetricFactory(registry);
        steps = metrics.timer("step", "Time that the core spends on one event", STEP_BUCKETS);
        writes = metrics.timer("store.write", "Duration of synced store writes", WRITE_BUCKETS);
        checks = metrics.timer("signature.check", "Duration of signature verifications", CHECK_BUCKETS);
        finality = metrics.timer("finality", "Time to finality of payments submitted to this node", FINALITY_BUCKETS);
        busy =
                metrics.counters(
                        "payments.busy",
                        "Payments of this node's clients that were answered with BUSY",
                        "cause",
                        BusyCause.class);
    }

    /** Exports the depth and the delay of the event loop's queue. The suppliers must be thread-safe. */
    public void watchInbox(IntSupplier depth, Supplier<Duration> delay) {
        metrics.functionGauge(
                "event.loop.delay",
                "How long the oldest queued event has waited",
                "seconds",
                () -> (double) delay.get().toMillis() / Duration.ofSeconds(1).toMillis());
        metrics.functionGauge("inbox", "Events queued for the event loop", "events", depth::getAsInt);
    }

    /** Exports the expiry of the RPC port's certificate. The supplier must be thread-safe. */
    public void watchCertificate(Supplier<Optional<Instant>> expiry) {
        metrics.functionGauge(
                "rpc.certificate.expiry.timestamp",
                "Unix time at which the TLS certificate of the RPC port expires; 0 without TLS",
                "seconds",
                () -> expiry.get().map(Instant::getEpochSecond).orElse(0L));
    }

    /** Records the time to finality of a payment submitted to this node. */
    public void recordFinality(Duration took) {
        finality.record(took);
    }

    /** Counts a payment that a client must send again. */
    public void countBusy(BusyCause cause) {
        busy.count(cause);
    }

    /** Records the time that the core spent on one event. */
    public void recordStep(Duration took) {
        steps.record(took);
    }

    /** Records the duration of one signature verification. */
    public void recordVerification(Duration took) {
        checks.record(took);
    }

    /** Records the duration of one synced batch write. */
    public void recordWrite(Duration took) {
        writes.record(took);
    }
}

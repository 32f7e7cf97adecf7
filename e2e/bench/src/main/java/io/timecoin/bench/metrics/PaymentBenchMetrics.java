package io.timecoin.bench.metrics;

import static io.timecoin.bench.metrics.BenchMetric.TIMES;
import static io.timecoin.bench.metrics.MetricTarget.atLeast;
import static io.timecoin.bench.metrics.MetricTarget.atMost;

/** Defines the metrics of the payment benchmark. */
public final class PaymentBenchMetrics {
    public static final BenchMetric FINALITY_MEDIAN =
            new BenchMetric("finality at 100 payments/s, median", "ms")
                    .withJsonName("finality at the client at 100 a second, median");
    public static final BenchMetric FINALITY_P99 =
            new BenchMetric("finality at 100 payments/s, p99", "ms")
                    .withJsonName("finality at the client at 100 a second, 99 %");
    public static final BenchMetric FINALITY_IN_ROUND_TRIPS =
            new BenchMetric("median finality / round trip", TIMES, atMost(1.8));
    public static final BenchMetric SUSTAINED =
            new BenchMetric("peak throughput", "/s").withJsonName("final a second, as many as go");
    public static final BenchMetric WARM = new BenchMetric("warm peak throughput", "/s");
    public static final BenchMetric LOADED_FINALITY =
            new BenchMetric("finality at 80 % of the warm peak, median", "ms");
    public static final BenchMetric LOADED_REFUSED = new BenchMetric("rejected as BUSY at 80 % of the warm peak", "%");
    public static final BenchMetric FINALITY_SPREAD =
            new BenchMetric("finality at 100 payments/s, p99 / median", TIMES, atMost(4))
                    .withJsonName("finality at 100 a second, 99 % over median");
    public static final BenchMetric OVERLOAD_FINAL =
            new BenchMetric("finality at 2x overload, p99", "ms").withJsonName("finality at the client then, 99 %");
    public static final BenchMetric OVERLOAD_BUSY =
            new BenchMetric("time to BUSY at 2x overload, p99", "ms").withJsonName("time to BUSY then, 99 %");
    public static final BenchMetric OVERLOAD_REFUSED =
            new BenchMetric("rejected as BUSY at 2x overload", "%")
                    .withJsonName("answered BUSY when offered twice as many");
    public static final BenchMetric OVERLOAD_MISSED_SLOTS =
            new BenchMetric("slots missed at 2x overload", "", atMost(0)).withJsonName("slots missed then");
    public static final BenchMetric CHECKS =
            new BenchMetric("CPU for signature checks", "%").withJsonName("signature checks of a node, of one core");
    public static final BenchMetric CORE =
            new BenchMetric("event loop time without signature checks", "%")
                    .withJsonName("owner thread of a node without its checks");
    public static final BenchMetric DISK =
            new BenchMetric("time in synced writes", "%").withJsonName("synced writes of a node, of the time");
    public static final BenchMetric PARSING =
            new BenchMetric("CPU for parsing peer messages", "%").withJsonName("reading lines of peers, of one core");
    public static final BenchMetric CPU =
            new BenchMetric("total CPU of a node", "%").withJsonName("a node in all, of one core");
    public static final BenchMetric GENERATOR =
            new BenchMetric("CPU of the load generator", "%").withJsonName("the maker of the load, of one core");
    public static final BenchMetric BURST =
            new BenchMetric("payments finalized in a burst of 10,000", "", atLeast(10_000))
                    .withJsonName("final of a burst of 10,000");
    public static final BenchMetric CONNECTIONS_LOST = new BenchMetric("connections lost in the burst", "", atMost(0));
    public static final BenchMetric LOST = new BenchMetric("accepted spends that were lost", "", atMost(0));
    public static final BenchMetric DOUBLE_SPENT = new BenchMetric("double spends that succeeded", "", atMost(0));
    public static final BenchMetric MISSED_SLOTS = new BenchMetric("slots missed under load", "", atMost(0));
    public static final BenchMetric MEMORY =
            new BenchMetric("resident memory of a node after the load", "MB", atMost(300));
    public static final BenchMetric MEMORY_PEAK =
            new BenchMetric("resident memory of a node at its peak", "MB", atMost(300));
    public static final BenchMetric MEMORY_AFTER_LOAD =
            new BenchMetric("resident memory of a node a minute after the load", "MB", atMost(160));
    public static final BenchMetric MEMORY_WITH_COINS =
            new BenchMetric("resident memory of a node with a million coins", "MB", atMost(180));
    public static final BenchMetric MEMORY_WHEN_IDLE =
            new BenchMetric("idle memory with a million coins", "MB", atMost(180))
                    .withJsonName("the same when the node has come to rest");
    public static final BenchMetric SNAPSHOT_EXPORT =
            new BenchMetric("snapshot of a million coins, export while the node runs", "s");
    public static final BenchMetric SNAPSHOT_VERIFY =
            new BenchMetric("snapshot verification", "s").withJsonName("that snapshot verified");
    public static final BenchMetric SNAPSHOT_IMPORT =
            new BenchMetric("snapshot import", "s").withJsonName("that snapshot imported");
    public static final BenchMetric SNAPSHOT =
            new BenchMetric("snapshot export, verification and import", "s").withJsonName("that snapshot in all");
    public static final BenchMetric BASELINE_RATE =
            new BenchMetric("baseline throughput", "/s").withJsonName("the peer: committed a second");
    public static final BenchMetric BASELINE_MEMORY = new BenchMetric("peak resident memory of a baseline node", "MB");
    public static final BenchMetric BASELINE_LATENCY =
            new BenchMetric("baseline latency at a low rate, median", "ms")
                    .withJsonName("the peer: from sending to commit at a low rate, median");
    public static final BenchMetric RATE_RATIO =
            new BenchMetric("peak throughput / baseline", TIMES, atLeast(1))
                    .withJsonName("final a second, of the peer's in the same round");
    public static final BenchMetric LATENCY_RATIO =
            new BenchMetric("median finality / baseline", TIMES, atMost(1))
                    .withJsonName("finality, median, of the peer's in the same round");
    public static final BenchMetric WARM_RATIO = new BenchMetric("warm peak throughput / baseline", TIMES, atLeast(1));
    public static final BenchMetric BASELINE_LOADED_LATENCY =
            new BenchMetric("baseline latency at 80 % of its peak, median", "ms");
    public static final BenchMetric LOADED_LATENCY_RATIO =
            new BenchMetric("median finality / baseline, at 80 % of each peak", TIMES, atMost(1));
    public static final BenchMetric CHECKOUT_RATE = new BenchMetric("peak throughput of the other checkout", "/s");
    public static final BenchMetric CHECKOUT_RATE_RATIO = new BenchMetric("peak throughput / other checkout", TIMES);
    public static final BenchMetric CHECKOUT_WARM = new BenchMetric("warm peak throughput of the other checkout", "/s");
    public static final BenchMetric CHECKOUT_WARM_RATIO =
            new BenchMetric("warm peak throughput / other checkout", TIMES);
    public static final BenchMetric CHECKOUT_FINALITY = new BenchMetric("median finality of the other checkout", "ms");
    public static final BenchMetric BUSY_RATIO = new BenchMetric("peak throughput, busy / defaults", TIMES);

    public static final BenchMetric BUSY_WARM_RATIO = new BenchMetric("warm peak throughput, busy / defaults", TIMES);

    private PaymentBenchMetrics() {}
}

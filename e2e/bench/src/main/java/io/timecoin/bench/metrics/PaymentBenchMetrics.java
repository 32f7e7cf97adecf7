package io.timecoin.bench.metrics;

import static io.timecoin.bench.metrics.BenchMetric.TIMES;
import static io.timecoin.bench.metrics.MetricTarget.atLeast;
import static io.timecoin.bench.metrics.MetricTarget.atMost;
import static io.timecoin.bench.metrics.MetricTarget.none;

/** Defines the metrics of the payment benchmark. */
public final class PaymentBenchMetrics {
    public static final BenchMetric FINALITY_MEDIAN =
            new BenchMetric("finality at the client at 100 a second, median", "ms", atMost(7));
    public static final BenchMetric FINALITY_P99 =
            new BenchMetric("finality at the client at 100 a second, 99 %", "ms", atMost(25));
    public static final BenchMetric SUSTAINED =
            new BenchMetric("final a second, as many as go", "/s", atLeast(1_500));
    public static final BenchMetric FINALITY_SPREAD =
            new BenchMetric("finality at 100 a second, 99 % over median", TIMES, atMost(4));
    public static final BenchMetric OVERLOAD_FINAL =
            new BenchMetric("finality at the client then, 99 %", "ms", atMost(2_000));
    public static final BenchMetric OVERLOAD_BUSY =
            new BenchMetric("time to BUSY then, 99 %", "ms", atMost(2_000));
    public static final BenchMetric OVERLOAD_REFUSED =
            new BenchMetric("answered BUSY when offered twice as many", "%", none());
    public static final BenchMetric OVERLOAD_MISSED_SLOTS =
            new BenchMetric("slots missed then", "", atMost(0));
    public static final BenchMetric CHECKS =
            new BenchMetric("signature checks of a node, of one core", "%", none());
    public static final BenchMetric CORE =
            new BenchMetric("owner thread of a node without its checks", "%", none());
    public static final BenchMetric DISK =
            new BenchMetric("synced writes of a node, of the time", "%", none());
    public static final BenchMetric PARSING =
            new BenchMetric("reading lines of peers, of one core", "%", none());
    public static final BenchMetric CPU =
            new BenchMetric("a node in all, of one core", "%", none());
    public static final BenchMetric GENERATOR =
            new BenchMetric("the maker of the load, of one core", "%", none());
    public static final BenchMetric BURST =
            new BenchMetric("final of a burst of 10,000", "", atLeast(10_000));
    public static final BenchMetric CONNECTIONS_LOST =
            new BenchMetric("connections lost in the burst", "", atMost(0));
    public static final BenchMetric LOST =
            new BenchMetric("accepted spends that were lost", "", atMost(0));
    public static final BenchMetric DOUBLE_SPENT =
            new BenchMetric("double spends that succeeded", "", atMost(0));
    public static final BenchMetric MISSED_SLOTS =
            new BenchMetric("slots missed under load", "", atMost(0));
    public static final BenchMetric MEMORY =
            new BenchMetric("resident memory of a node after the load", "MB", atMost(300));
    public static final BenchMetric MEMORY_PEAK =
            new BenchMetric("resident memory of a node at its peak", "MB", atMost(300));
    public static final BenchMetric MEMORY_AFTER_LOAD =
            new BenchMetric("resident memory of a node a minute after the load", "MB", atMost(160));
    public static final BenchMetric MEMORY_WITH_COINS =
            new BenchMetric("resident memory of a node with a million coins", "MB", atMost(180));
    public static final BenchMetric MEMORY_WHEN_IDLE =
            new BenchMetric("the same when the node has come to rest", "MB", atMost(180));
    public static final BenchMetric SNAPSHOT_EXPORT =
            new BenchMetric(
                    "snapshot of a million coins, export while the node runs", "s", atMost(20));
    public static final BenchMetric SNAPSHOT_VERIFY =
            new BenchMetric("that snapshot verified", "s", none());
    public static final BenchMetric SNAPSHOT_IMPORT =
            new BenchMetric("that snapshot imported", "s", atMost(20));
    public static final BenchMetric SNAPSHOT =
            new BenchMetric("that snapshot in all", "s", atMost(30));
    public static final BenchMetric BASELINE_RATE =
            new BenchMetric("the peer: committed a second", "/s", none());
    public static final BenchMetric BASELINE_LATENCY =
            new BenchMetric("the peer: from sending to commit at a low rate, median", "ms", none());
    public static final BenchMetric RATE_RATIO =
            new BenchMetric("final a second, of the peer's in the same round", TIMES, atLeast(1));
    public static final BenchMetric LATENCY_RATIO =
            new BenchMetric("finality, median, of the peer's in the same round", TIMES, atMost(1));

    private PaymentBenchMetrics() {}
}

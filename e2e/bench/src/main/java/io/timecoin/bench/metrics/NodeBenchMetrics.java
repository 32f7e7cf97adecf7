package io.timecoin.bench.metrics;

import static io.timecoin.bench.metrics.MetricTarget.atMost;

import java.util.Map;

/** Defines the metrics of the node benchmark. */
public final class NodeBenchMetrics {
    public static final BenchMetric SYNC = new BenchMetric("sync of empty blocks, all certificates checked", "/s");
    public static final BenchMetric MEMORY = new BenchMetric("resident memory after 100,000 blocks", "MB", atMost(120));

    public static final BenchMetric IDLE =
            new BenchMetric("CPU of an idle node at 10-minute blocks", "%")
                    .withJsonName("CPU of an idle node at 10-minute blocks, of one core");
    public static final BenchMetric FLOOD = new BenchMetric("garbage sent to a masternode", "MB/s");
    public static final BenchMetric BASELINE_COMMIT = new BenchMetric("commit on this machine without a flood", "ms");
    public static final BenchMetric FLOODED_COMMIT = new BenchMetric("commit under the flood", "ms");
    public static final BenchMetric FLOOD_SLOWDOWN =
            new BenchMetric("commit slowdown under the flood", "%", atMost(20)).withJsonName("commits slower by");

    /** The simulator's metrics, keyed by the names that it prints. Its times are virtual, so they have targets. */
    public static final Map<String, BenchMetric> SIMULATED =
            Map.of(
                    "commit.NEAR",
                    new BenchMetric("commit, links of 1-3 ms", "ms", atMost(10)),
                    "commit.FAR",
                    new BenchMetric("commit, links of 10-30 ms", "ms", atMost(80)),
                    "commit.FARTHEST",
                    new BenchMetric("commit, links of 50-100 ms", "ms", atMost(300)),
                    "takeover.NEAR",
                    new BenchMetric("commit without the leader, 1-3 ms", "ms", atMost(800)),
                    "takeover.FAR",
                    new BenchMetric("commit without the leader, 10-30 ms", "ms", atMost(1_000)),
                    "takeover.FARTHEST",
                    new BenchMetric("commit without the leader, 50-100 ms", "ms", atMost(1_500)),
                    "missed.hundred",
                    new BenchMetric("slots missed by 100 masternodes", "", atMost(0)),
                    "speed.crowd",
                    new BenchMetric("simulation speed with 64 nodes", "x")
                            .withJsonName("64 simulated nodes, of real time"));

    private NodeBenchMetrics() {}
}

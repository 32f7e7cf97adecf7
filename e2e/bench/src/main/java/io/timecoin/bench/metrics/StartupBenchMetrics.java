package io.timecoin.bench.metrics;

import static io.timecoin.bench.metrics.MetricTarget.atMost;

/** Defines the metrics of the startup benchmark. */
public final class StartupBenchMetrics {
    public static final BenchMetric UP = new BenchMetric("timenet up to Running", "s");
    public static final BenchMetric HELP = new BenchMetric("timenet --help, as a process of its own", "ms");
    public static final BenchMetric COMMAND = new BenchMetric("timenet status, as a process of its own", "ms");
    public static final BenchMetric NODE_START = new BenchMetric("node start to P2P accepting", "ms");
    public static final BenchMetric CPU_WITH_CACHE = new BenchMetric("CPU until ready, with the startup cache", "s");
    public static final BenchMetric CPU_WITHOUT_CACHE = new BenchMetric("CPU until ready, without any cache", "s");
    public static final BenchMetric CACHE_RATIO =
            new BenchMetric("CPU until ready, with / without", BenchMetric.TIMES, atMost(0.6));
    public static final BenchMetric HANDSHAKE = new BenchMetric("handshake, TCP connect to Ack", "ms");
    public static final BenchMetric MESH = new BenchMetric("full mesh after the last node listens", "ms");
    public static final BenchMetric MEMORY = new BenchMetric("resident memory of an idle node", "MB", atMost(100));
    public static final BenchMetric CPU =
            new BenchMetric("CPU of an idle node", "%").withJsonName("CPU of a node, of one core");
    public static final BenchMetric COMMIT = new BenchMetric("commit of a block after its slot opens", "ms");
    public static final BenchMetric UPGRADE = new BenchMetric("upgrade of all masternodes", "s");
    public static final BenchMetric MISSED_SLOTS = new BenchMetric("slots missed by the upgrade", "", atMost(0));

    private StartupBenchMetrics() {}
}

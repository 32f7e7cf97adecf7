package io.timecoin.bench.metrics;

import static io.timecoin.bench.metrics.MetricTarget.atMost;

/** Defines the metrics of the rollout benchmark. Those without a target explain the ratio of the two strategies. */
public final class RolloutBenchMetrics {
    public static final BenchMetric FOUR_RUNNING = new BenchMetric("network of 4, from apply to Running", "s");
    public static final BenchMetric FOUR_UPGRADED = new BenchMetric("network of 4, upgrade", "s");
    public static final BenchMetric FOUR_MISSED = new BenchMetric("network of 4, slots missed", "", atMost(0));
    public static final BenchMetric OPERATOR_MEMORY =
            new BenchMetric("resident memory of the operator", "MB", atMost(200));
    public static final BenchMetric OPERATOR_CPU =
            new BenchMetric("CPU of the idle operator", "%").withJsonName("CPU of the operator at rest, of one core");
    public static final BenchMetric OPERATOR_WRITES =
            new BenchMetric("API writes per idle minute", "", atMost(0)).withJsonName("API writes at rest, a minute");
    public static final BenchMetric OPERATOR_HEIGHTS =
            new BenchMetric("status updates per idle minute", "", atMost(6))
                    .withJsonName("API writes of new heights, a minute");
    public static final BenchMetric OPERATOR_START = new BenchMetric("operator start to ready", "s");
    public static final BenchMetric WAVES = new BenchMetric("larger network in waves: waves", "");
    public static final BenchMetric WAVES_TIME = new BenchMetric("larger network in waves: time", "s");
    public static final BenchMetric WAVES_MISSED =
            new BenchMetric("larger network in waves: slots missed", "", atMost(0));
    public static final BenchMetric SINGLE_WAVES = new BenchMetric("larger network one by one: waves", "");
    public static final BenchMetric SINGLE_TIME = new BenchMetric("larger network one by one: time", "s");
    public static final BenchMetric SINGLE_MISSED =
            new BenchMetric("larger network one by one: slots missed", "", atMost(0));
    public static final BenchMetric RATIO =
            new BenchMetric("time in waves / time one by one", "", atMost(1))
                    .withJsonName("time in waves, of that one by one");
    public static final BenchMetric PLANNER = new BenchMetric("plan for 1,000 masternodes", "ms");

    private RolloutBenchMetrics() {}
}

package io.timecoin.bench.metrics;

/**
 * Defines a benchmark metric.
 *
 * @param title the label in the table
 * @param unit such as {@code ms}; empty for counts
 * @param jsonName the value of {@code measure} in JSON output, which never changes after a release
 */
public record BenchMetric(String title, String unit, MetricTarget target, String jsonName) {
    /** The unit of ratios. */
    public static final String TIMES = "×";

    /** Creates a metric without a target. */
    public BenchMetric(String title, String unit) {
        this(title, unit, MetricTarget.none());
    }

    /** Creates a metric that has the same name in the table and in JSON output. */
    public BenchMetric(String title, String unit, MetricTarget target) {
        this(title, unit, target, title);
    }

    BenchMetric withJsonName(String name) {
        return new BenchMetric(title, unit, target, name);
    }
}

package io.timecoin.bench.metrics;

/**
 * Defines a benchmark metric.
 *
 * @param title the label in the table and in JSON output
 * @param unit such as {@code ms}; empty for counts
 * @param target the target value
 */
public record BenchMetric(String title, String unit, MetricTarget target) {
    /** The unit of ratios. */
    public static final String TIMES = "×";
}

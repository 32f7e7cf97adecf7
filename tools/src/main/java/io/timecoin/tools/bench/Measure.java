package io.timecoin.tools.bench;

/**
 * Defines a benchmark metric.
 *
 * @param title the label in the table and in JSON output
 * @param unit such as {@code ms}; empty for counts
 * @param aim the target value
 */
record Measure(String title, String unit, Aim aim) {
    /** The unit of ratios. */
    static final String TIMES = "×";
}

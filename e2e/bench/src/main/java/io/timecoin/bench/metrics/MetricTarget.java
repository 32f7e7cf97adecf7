package io.timecoin.bench.metrics;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Defines the target value of a benchmark metric. Times and rates that depend on the host have none.
 *
 * @param bound whether the value is an upper or a lower bound; none for informational metrics
 */
public record MetricTarget(@JsonProperty Bound bound, @JsonProperty double value) {
    enum Bound {
        AT_MOST("≤"),
        AT_LEAST("≥"),
        NONE("-");

        private final String sign;

        Bound(String sign) {
            this.sign = sign;
        }
    }

    public static MetricTarget atMost(double value) {
        return new MetricTarget(Bound.AT_MOST, value);
    }

    public static MetricTarget atLeast(double value) {
        return new MetricTarget(Bound.AT_LEAST, value);
    }

    public static MetricTarget none() {
        return new MetricTarget(Bound.NONE, 0);
    }

    /** Formats the target for display, such as {@code ≤ 15 s}. */
    String text(String unit) {
        return bound == Bound.NONE ? bound.sign : "%s %s %s".formatted(bound.sign, number(value), unit).strip();
    }

    private static String number(double value) {
        return value == Math.rint(value) ? "%.0f".formatted(value) : "%.1f".formatted(value);
    }
}

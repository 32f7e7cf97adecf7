package io.timecoin.operator.platform;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the metrics of a node or an operator from the Prometheus text format. */
public record MetricsText(String text) {
    /** Returns the value of a metric, given with its labels exactly as exposed; 0 if it is absent. */
    public double value(String meter) {
        return find(meter).orElse(0.0);
    }

    /** Like {@link #value}, but empty if the metric is absent. */
    public Optional<Double> find(String meter) {
        return text.lines()
                .filter(line -> line.startsWith(meter + " "))
                .flatMap(line -> number(line.substring(meter.length() + 1)).stream())
                .findFirst();
    }

    private static Optional<Double> number(String text) {
        return Stream.of(text.strip().toLowerCase(Locale.ROOT))
                .filter(number -> number.matches("-?[0-9.]+(e[+-]?[0-9]+)?"))
                .map(Double::parseDouble)
                .findFirst();
    }
}

package io.timecoin.operator.platform;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Meters of a node or an operator in the text format of Prometheus. */
public record MetricsText(String text) {
    /** The value of a meter, with its labels as they are written; 0 where it has none. */
    public double value(String meter) {
        return find(meter).orElse(0.0);
    }

    /** The same, and nothing where it has none. */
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

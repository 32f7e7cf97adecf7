package io.timecoin.tools.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.timecoin.cli.Format;
import io.timecoin.cli.Table;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.machine.StateFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/** Collects benchmark samples and summarizes them. */
final class Samples {
    /** Ordered by each metric's first sample. */
    private final SequencedMap<Measure, List<Double>> samples = new LinkedHashMap<>();

    /**
     * A metric's median, range and target.
     *
     * @param values all samples, in the order in which they were taken
     */
    record Figure(
            @JsonProperty String measure,
            @JsonProperty double median,
            @JsonProperty double least,
            @JsonProperty double most,
            @JsonProperty String unit,
            @JsonProperty Aim aim,
            @JsonProperty int samples,
            @JsonProperty List<Double> values) {
        /** Returns the cells of a table row. */
        List<String> row() {
            return List.of(
                    measure,
                    "%s %s".formatted(number(median), unit).strip(),
                    number(least) + " to " + number(most),
                    aim.text(unit),
                    aim.value() == 0
                            ? "-"
                            : String.format(Locale.ROOT, "%.2f", median / aim.value()),
                    Integer.toString(samples));
        }

        /** Ratios are close to 1, so they get two decimals. */
        private String number(double value) {
            return String.format(Locale.ROOT, unit.equals(Measure.TIMES) ? "%.2f" : "%.1f", value);
        }
    }

    void add(Measure measure, double sample) {
        samples.computeIfAbsent(measure, _ -> new ArrayList<>()).add(sample);
    }

    void addAll(Measure measure, List<Double> many) {
        many.forEach(sample -> add(measure, sample));
    }

    /** Returns the latest sample of a metric, which must have one. */
    double last(Measure measure) {
        return Optional.ofNullable(samples.get(measure)).orElseThrow().getLast();
    }

    /** Returns a result for each metric that has samples, ordered by first sample. */
    List<Figure> figures() {
        return samples.entrySet().stream()
                .map(entry ->
                        new Figure(
                                entry.getKey().title(),
                                median(entry.getValue()),
                                Collections.min(entry.getValue()),
                                Collections.max(entry.getValue()),
                                entry.getKey().unit(),
                                entry.getKey().aim(),
                                entry.getValue().size(),
                                List.copyOf(entry.getValue())))
                .toList();
    }

    /** Prints the results as a table or as JSON. */
    void print(Format format, Terminal terminal) {
        switch (format) {
            case TEXT ->
                    new Table(
                                    List.of(
                                            "METRIC", "MEDIAN", "SPREAD", "TARGET", "OF TARGET",
                                            "SAMPLES"),
                                    figures().stream().map(Figure::row).toList())
                            .lines()
                            .forEach(terminal::print);
            case JSON -> terminal.print(StateFiles.toJson(figures()));
        }
    }

    /** Returns the nearest-rank percentile; 0 for an empty list. */
    static double percentile(List<Double> values, int percent) {
        return values.stream()
                .sorted()
                .skip(Math.max(0, Math.ceilDiv(values.size() * percent, 100) - 1))
                .findFirst()
                .orElse(0.0);
    }

    static double median(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1
                ? sorted.get(middle)
                : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    /** Returns the seconds since a {@link System#nanoTime()} reading. */
    static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}

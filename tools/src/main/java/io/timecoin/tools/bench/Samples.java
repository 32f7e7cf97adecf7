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

/** Collects samples and sums them up. */
final class Samples {
    /** In the order in which measures had their first samples. */
    private final SequencedMap<Measure, List<Double>> samples = new LinkedHashMap<>();

    /**
     * The median of a measure against its aim, and how far its samples lie apart.
     *
     * @param values of all samples, in the order in which they were taken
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
        /** The columns of a table. */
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

        /** Ratios lie near 1, and a tenth would hide what they tell. */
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

    /** The sample of a measure that was taken last; there is one. */
    double last(Measure measure) {
        return Optional.ofNullable(samples.get(measure)).orElseThrow().getLast();
    }

    /** One figure for each measure that has samples, in the order of their first samples. */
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

    /** Prints the figures for people or for programs. */
    void print(Format format, Terminal terminal) {
        switch (format) {
            case TEXT ->
                    new Table(
                                    List.of(
                                            "MEASURE", "MEDIAN", "SPREAD", "AIM", "OF AIM",
                                            "SAMPLES"),
                                    figures().stream().map(Figure::row).toList())
                            .lines()
                            .forEach(terminal::print);
            case JSON -> terminal.print(StateFiles.toJson(figures()));
        }
    }

    /** The least value that so many percent of them do not exceed; 0 without any. */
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

    /** @param start on the clock of {@link System#nanoTime()} */
    static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}

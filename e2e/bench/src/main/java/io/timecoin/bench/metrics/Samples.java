package io.timecoin.bench.metrics;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.timecoin.cli.Format;
import io.timecoin.cli.Table;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.StateFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/** Collects benchmark samples and summarizes them. */
public final class Samples {
    /** Ordered by each metric's first sample. */
    private final SequencedMap<BenchMetric, List<Double>> samples = new LinkedHashMap<>();

    /**
     * A metric's median, range and target.
     *
     * @param values all samples, in the order in which they were taken
     */
    public record Result(
            @JsonIgnore String title,
            @JsonProperty String measure,
            @JsonProperty double median,
            @JsonProperty double least,
            @JsonProperty double most,
            @JsonProperty String unit,
            @JsonProperty MetricTarget target,
            @JsonProperty int samples,
            @JsonProperty List<Double> values) {
        /** Returns the cells of a table row. */
        public List<String> row() {
            return List.of(
                    title,
                    "%s %s".formatted(number(median), unit).strip(),
                    number(least) + " to " + number(most),
                    target.text(unit),
                    target.value() == 0 ? "-" : String.format(Locale.ROOT, "%.2f", median / target.value()),
                    Integer.toString(samples));
        }

        /** Ratios are close to 1, so they get two decimals. */
        private String number(double value) {
            return String.format(Locale.ROOT, unit.equals(BenchMetric.TIMES) ? "%.2f" : "%.1f", value);
        }
    }

    public void add(BenchMetric measure, double sample) {
        samples.computeIfAbsent(measure, _ -> new ArrayList<>()).add(sample);
    }

    public void addAll(BenchMetric measure, List<Double> many) {
        many.forEach(sample -> add(measure, sample));
    }

    /** Adds all samples of another collection, with a prefix before the names of their metrics. */
    public void addAll(String prefix, Samples other) {
        other.samples.forEach((measure, values) ->
                addAll(
                        new BenchMetric(
                                prefix + measure.title(),
                                measure.unit(),
                                measure.target(),
                                prefix + measure.jsonName()),
                        values));
    }

    /** Returns the latest sample of a metric, which must have one. */
    public double last(BenchMetric measure) {
        return Optional.ofNullable(samples.get(measure)).orElseThrow().getLast();
    }

    /** Returns a result for each metric that has samples, ordered by first sample. */
    public List<Result> results() {
        return samples.entrySet().stream()
                .map(entry ->
                        new Result(
                                entry.getKey().title(),
                                entry.getKey().jsonName(),
                                median(entry.getValue()),
                                Collections.min(entry.getValue()),
                                Collections.max(entry.getValue()),
                                entry.getKey().unit(),
                                entry.getKey().target(),
                                entry.getValue().size(),
                                List.copyOf(entry.getValue())))
                .toList();
    }

    /** Prints the results as a table or as JSON. */
    public void print(Format format, Terminal terminal) {
        switch (format) {
            case TEXT ->
                    new Table(
                                    List.of("METRIC", "MEDIAN", "SPREAD", "TARGET", "OF TARGET", "SAMPLES"),
                                    results().stream().map(Result::row).toList())
                            .lines()
                            .forEach(terminal::print);
            case JSON -> terminal.print(StateFiles.toJson(results()));
        }
    }

    /** Returns the nearest-rank percentile; 0 for an empty list. */
    public static double percentile(List<Double> values, int percent) {
        return values.stream()
                .sorted()
                .skip(Math.max(0, Math.ceilDiv(values.size() * percent, 100) - 1))
                .findFirst()
                .orElse(0.0);
    }

    public static double median(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    public static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    /** Returns the seconds since a {@link System#nanoTime()} reading. */
    public static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}

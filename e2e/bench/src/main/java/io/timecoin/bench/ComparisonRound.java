package io.timecoin.bench;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Benchmarks another network after a round of this one, and compares the two.
 *
 * @param program runs the other network and prints JSON with {@code committedPerSecond} and {@code
 *     latencyMillis.median} as its last line, and optionally {@code loadedLatencyMillis.median} and {@code
 *     peakMegabytes}
 */
record ComparisonRound(Path program, Samples samples) {
    ComparisonRound {
        if (!Files.isExecutable(program) || Files.isDirectory(program)) {
            throw CommandException.badInput("--beside: there is no program " + program + " that can be run");
        }
    }

    /** Runs the program. A {@link PaymentRound} with the same samples must have run before. */
    void run() throws IOException, InterruptedException {
        addResult(runProgram());
    }

    /** Returns the program's last line. */
    String runProgram() throws IOException, InterruptedException {
        List<String> lines =
                Subprocess.run(List.of(program.toAbsolutePath().toString())).stream()
                        .filter(line -> !line.isBlank())
                        .toList();
        return lines.isEmpty() ? "" : lines.getLast();
    }

    void addResult(String line) {
        JsonNode figures = parse(line);
        double rate = readNumber(figures, "/committedPerSecond", line);
        double latency = readNumber(figures, "/latencyMillis/median", line);
        samples.add(PaymentBenchMetrics.BASELINE_RATE, rate);
        samples.add(PaymentBenchMetrics.RATE_RATIO, samples.last(PaymentBenchMetrics.SUSTAINED) / rate);
        figures.path("peakMegabytes")
                .forEach(peak -> samples.add(PaymentBenchMetrics.BASELINE_MEMORY, peak.asDouble()));
        samples.add(PaymentBenchMetrics.BASELINE_LATENCY, latency);
        samples.add(PaymentBenchMetrics.LATENCY_RATIO, samples.last(PaymentBenchMetrics.FINALITY_MEDIAN) / latency);
        samples.add(PaymentBenchMetrics.WARM_RATIO, samples.last(PaymentBenchMetrics.WARM) / rate);
        if (figures.has("loadedLatencyMillis")) {
            double loaded = readNumber(figures, "/loadedLatencyMillis/median", line);
            samples.add(PaymentBenchMetrics.BASELINE_LOADED_LATENCY, loaded);
            samples.add(
                    PaymentBenchMetrics.LOADED_LATENCY_RATIO,
                    samples.last(PaymentBenchMetrics.LOADED_FINALITY) / loaded);
        }
    }

    private JsonNode parse(String line) {
        try {
            return JsonMapper.builder().build().readTree(line);
        } catch (JsonProcessingException e) {
            throw unusable(line);
        }
    }

    private double readNumber(JsonNode figures, String place, String line) {
        double value = figures.at(place).asDouble();
        if (value <= 0) {
            throw unusable(line);
        }
        return value;
    }

    private CommandException unusable(String line) {
        return CommandException.failed(
                "the last line of %s has to be JSON with committedPerSecond and latencyMillis.median, both above 0, not: %s"
                        .formatted(program, line));
    }
}

package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonRoundTest {
    @TempDir Path folder;

    private final Samples samples = new Samples();

    private ComparisonRound peerThatPrints(String text) throws IOException {
        samples.add(PaymentBenchMetrics.SUSTAINED, 600);
        samples.add(PaymentBenchMetrics.FINALITY_MEDIAN, 7);
        samples.add(PaymentBenchMetrics.WARM, 1_200);
        samples.add(PaymentBenchMetrics.LOADED_FINALITY, 90);
        Path program = Files.writeString(folder.resolve("peer"), "#!/bin/sh\necho '" + text + "'\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new ComparisonRound(program, samples);
    }

    @Test
    void eachRoundIsSetAgainstThatOfThePeer() throws Exception {
        peerThatPrints("{\"committedPerSecond\": 2400, \"latencyMillis\": {\"median\": 700}}").run();

        assertThat(samples.results())
                .filteredOn(figure -> figure.unit().equals(BenchMetric.TIMES))
                .extracting(figure -> figure.row().get(1))
                .containsExactly("0.25 ×", "0.01 ×", "0.50 ×");
    }

    @Test
    void finalityUnderLoadIsSetAgainstThePeersIfItReportsThat() throws Exception {
        peerThatPrints(
"""
{"committedPerSecond": 2400, "latencyMillis": {"median": 700}, "loadedLatencyMillis": {"median": 900}}\
""")
                .run();

        assertThat(samples.last(PaymentBenchMetrics.LOADED_LATENCY_RATIO)).isEqualTo(0.1);
    }

    @Test
    void anotherCheckoutTakesItsTurnWithItsDefaultsAndBothSettingsAreSetAgainstThem() throws Exception {
        Path program = peerThatPrints("{\"committedPerSecond\": 2400, \"latencyMillis\": {\"median\": 700}}").program();
        List<String> order = new ArrayList<>();
        RotatingComparison.Payments own =
                (manifest, into) -> {
                    order.add("own");
                    addRound(
                            into,
                            manifest.equals(BenchSandbox.BUSY) ? 900 : 1_200,
                            manifest.equals(BenchSandbox.BUSY) ? 2_400 : 1_320);
                };
        RotatingComparison.Payments other =
                (manifest, into) -> {
                    order.add("other " + manifest);
                    addRound(into, 1_000, 1_200);
                };

        new RotatingComparison(own, program, Optional.of(other), samples).run(4);

        assertThat(order).containsExactly("other " + BenchSandbox.DEFAULT, "own", "own");
        assertThat(samples.results())
                .filteredOn(figure -> figure.title().endsWith("/ other checkout"))
                .extracting(figure -> String.join(" | ", figure.row().subList(0, 2)))
                .containsExactly(
                        "defaults: peak throughput / other checkout | 1.20 ×",
                        "defaults: warm peak throughput / other checkout | 1.10 ×",
                        "busy: peak throughput / other checkout | 0.90 ×",
                        "busy: warm peak throughput / other checkout | 2.00 ×");
    }

    private static void addRound(Samples into, double peak, double warmPeak) {
        into.add(PaymentBenchMetrics.SUSTAINED, peak);
        into.add(PaymentBenchMetrics.WARM, warmPeak);
        into.add(PaymentBenchMetrics.FINALITY_MEDIAN, 10);
    }

    @Test
    void rotatingRoundsChangeTheOrderAndTakeEachRatioWithinOneRound() throws Exception {
        Path order = folder.resolve("order");
        Path program =
                Files.writeString(
                        folder.resolve("peer"),
                        """
                        #!/bin/sh
                        printf 'peer ' >> '%s'
                        echo '{"committedPerSecond": 1000, "latencyMillis": {"median": 100}}'
                        """
                                .formatted(order));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Iterator<Integer> defaultRates = List.of(1_000, 500, 2_000).iterator();
        RotatingComparison.Payments payments =
                (manifest, into) -> {
                    boolean isBusy = manifest.equals(BenchSandbox.BUSY);
                    Files.writeString(
                            order,
                            isBusy ? "busy " : "defaults ",
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                    addRound(into, isBusy ? 1_500 : defaultRates.next(), isBusy ? 1_800 : 1_200);
                };

        for (int round = 1; round <= 3; round++) {
            new RotatingComparison(payments, program, Optional.empty(), samples).run(round);
        }

        assertThat(order).hasContent("defaults busy peer busy peer defaults peer defaults busy ");
        assertThat(samples.results())
                .filteredOn(figure -> figure.unit().equals(BenchMetric.TIMES))
                .extracting(figure -> String.join(" | ", figure.row().subList(0, 3)))
                .containsExactly(
                        "defaults: peak throughput / baseline | 1.00 × | 0.50 to 2.00",
                        "defaults: median finality / baseline | 0.10 × | 0.10 to 0.10",
                        "defaults: warm peak throughput / baseline | 1.20 × | 1.20 to 1.20",
                        "busy: peak throughput / baseline | 1.50 × | 1.50 to 1.50",
                        "busy: median finality / baseline | 0.10 × | 0.10 to 0.10",
                        "busy: warm peak throughput / baseline | 1.80 × | 1.80 to 1.80",
                        "peak throughput, busy / defaults | 1.50 × | 0.75 to 3.00",
                        "warm peak throughput, busy / defaults | 1.50 × | 1.50 to 1.50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no JSON", "[]", "{\"committedPerSecond\": 2400}"})
    void whatIsNoFigureIsShown(String text) throws Exception {
        ComparisonRound peer = peerThatPrints(text);

        assertThatThrownBy(peer::run)
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("committedPerSecond and latencyMillis.median")
                .hasMessageEndingWith(text);
    }

    @Test
    void aProgramThatIsNotThereIsRefusedBeforeTheFirstRound() {
        assertThatThrownBy(() -> new ComparisonRound(folder.resolve("none"), samples))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("there is no program");
    }
}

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
import java.util.Iterator;
import java.util.List;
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
                .containsExactly("0.25 ×", "0.01 ×");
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
                    into.add(PaymentBenchMetrics.SUSTAINED, isBusy ? 1_500 : defaultRates.next());
                    into.add(PaymentBenchMetrics.FINALITY_MEDIAN, 10);
                };

        for (int round = 1; round <= 3; round++) {
            new RotatingComparison(payments, program, samples).run(round);
        }

        assertThat(order).hasContent("defaults busy peer busy peer defaults peer defaults busy ");
        assertThat(samples.results())
                .filteredOn(figure -> figure.unit().equals(BenchMetric.TIMES))
                .extracting(figure -> String.join(" | ", figure.row().subList(0, 3)))
                .containsExactly(
                        "defaults: peak throughput / baseline | 1.00 × | 0.50 to 2.00",
                        "defaults: median finality / baseline | 0.10 × | 0.10 to 0.10",
                        "busy: peak throughput / baseline | 1.50 × | 1.50 to 1.50",
                        "busy: median finality / baseline | 0.10 × | 0.10 to 0.10",
                        "peak throughput, busy / defaults | 1.50 × | 0.75 to 3.00");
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

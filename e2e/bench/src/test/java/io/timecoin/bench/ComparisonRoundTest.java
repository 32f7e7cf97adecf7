package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
        Path program =
                Files.writeString(folder.resolve("peer"), "#!/bin/sh\necho '" + text + "'\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new ComparisonRound(program, samples);
    }

    @Test
    void eachRoundIsSetAgainstThatOfThePeer() throws Exception {
        peerThatPrints("{\"committedPerSecond\": 2400, \"latencyMillis\": {\"median\": 700}}")
                .run();

        assertThat(samples.results())
                .filteredOn(figure -> figure.unit().equals(BenchMetric.TIMES))
                .extracting(figure -> figure.row().get(1))
                .containsExactly("0.25 ×", "0.01 ×");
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

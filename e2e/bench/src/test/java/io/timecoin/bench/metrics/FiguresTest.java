package io.timecoin.bench.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.StateFiles;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FiguresTest {
    private static final List<List<String>> LOGS =
            List.of(
                    List.of(
                            "2026-11-01T00:00:01.000Z INFO  node node started name=a millisSinceProcessStart=700",
                            "2026-11-01T00:00:02.250Z INFO  peers handshake completed peer=b tookMillis=4.5",
                            "2026-11-01T00:00:04.020Z INFO  chain block committed height=1 afterSlotMillis=20.25"),
                    List.of(
                            "2026-11-01T00:00:02.000Z INFO  node node started name=b millisSinceProcessStart=900",
                            "2026-11-01T00:00:02.200Z INFO  peers handshake completed peer=a tookMillis=5"));

    @Test
    void figuresAreReadFromTheLogsOfAllNodes() {
        NodeLogTimings timings = new NodeLogTimings(LOGS);

        assertThat(timings.starts()).containsExactly(700.0, 900.0);
        assertThat(timings.handshakes()).containsExactly(4.5, 5.0);
        assertThat(timings.commits()).containsExactly(20.25);
        assertThat(timings.commits(1)).containsExactly(20.25);
        assertThat(timings.commits(2)).isEmpty();
        assertThat(timings.mesh()).contains(Duration.ofMillis(250));
    }

    @Test
    void logsWithoutEventsGiveNoFigures() {
        NodeLogTimings timings = new NodeLogTimings(List.of(List.of("something else")));

        assertThat(timings.starts()).isEmpty();
        assertThat(timings.mesh()).isEmpty();
    }

    @Test
    void theMedianIsTheMiddleOrTheMeanOfTheTwoInTheMiddle() {
        assertThat(Samples.median(List.of(9.0, 1.0, 2.0))).isEqualTo(2.0);
        assertThat(Samples.median(List.of(9.0, 1.0, 2.0, 3.0))).isEqualTo(2.5);
    }

    @Test
    void eachMeasureIsSetAgainstItsAim() {
        Samples samples = new Samples();
        samples.addAll(StartupBenchMetrics.MEMORY, List.of(20.0, 30.0, 25.0));
        samples.add(StartupBenchMetrics.MISSED_SLOTS, 0);

        assertThat(samples.results().getFirst().row())
                .containsExactly("resident memory of an idle node", "25.0 MB", "20.0 to 30.0", "≤ 100 MB", "0.25", "3");
        assertThat(samples.results().getLast().row())
                .containsExactly("slots missed by the upgrade", "0.0", "0.0 to 0.0", "≤ 0", "-", "1");
    }

    @Test
    void theTableShowsTheLabelAndJsonKeepsTheReleasedName() {
        Samples samples = new Samples();
        samples.add(PaymentBenchMetrics.SUSTAINED, 1_800);

        assertThat(samples.results().getFirst().row()).startsWith("peak throughput");
        assertThat(StateFiles.toJson(samples.results()))
                .contains("\"measure\" : \"final a second, as many as go\"")
                .doesNotContain("peak throughput");
    }
}

package io.timecoin.bench.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeStepsTest {
    private static final Duration STABLE_FOR = Duration.ofSeconds(10);

    /** The events come first, then the logs of the old and the new nodes, as the recorder returns them. */
    private static final List<String> RECORDING =
            """
            2027-01-04T10:00:04.400Z PreflightPassed
            2027-01-04T10:00:04.450Z RolloutStarted
            2027-01-04T10:00:04.500Z WaveStarted
            2027-01-04T10:00:05.600Z PodDeleted
            2027-01-04T10:00:29.100Z WavePassed
            2027-01-04T10:00:29.200Z WaveStarted
            2027-01-04T10:00:29.500Z PodDeleted
            2027-01-04T10:00:47.000Z WavePassed
            2027-01-04T10:00:47.200Z RolloutComplete: time-node:round-1 runs on 2 masternodes after 2 waves in 47.2s; 0 slots missed
            {"timestamp":1799056832500,"level":"INFO","loggerName":"consensus","kvpList": [{"because":"NOW"}],"formattedMessage":"stopping","throwable":null}
            {"timestamp":1799056808800,"level":"INFO","loggerName":"consensus","kvpList": [{"because":"NOW"}],"formattedMessage":"stopping","throwable":null}
            {"timestamp":1799056814000,"level":"INFO","loggerName":"node","kvpList": [{"name":"gold-0"},{"millisSinceProcessStart":2200}],"formattedMessage":"node started","throwable":null}
            {"timestamp":1799056814900,"level":"INFO","loggerName":"peers","kvpList": [{"peer":"gold-1"}],"formattedMessage":"handshake completed","throwable":null}
            {"timestamp":1799056818200,"level":"INFO","loggerName":"peers","kvpList": [{"peer":"gold-2"}],"formattedMessage":"handshake completed","throwable":null}
            {"timestamp":1799056836500,"level":"INFO","loggerName":"peers","kvpList": [{"peer":"gold-1"}],"formattedMessage":"handshake completed","throwable":null}
            {"timestamp":1799056836000,"level":"INFO","loggerName":"node","kvpList": [{"name":"gold-1"},{"millisSinceProcessStart":900}],"formattedMessage":"node started","throwable":null}
            {"timestamp":1799056836600,"level":"INFO","loggerName":"peers","kvpList": [{"peer":"gold-0"}],"formattedMessage":"handshake completed","throwable":null}
            """
                    .lines()
                    .toList();

    @Test
    void eachWaveIsDividedIntoItsSteps() {
        assertThat(UpgradeSteps.of(RECORDING, STABLE_FOR).waves())
                .containsExactly(wave(1100, 3200, 3000, 2200, 4200, 900), wave(300, 3000, 2600, 900, 600, 400));
    }

    @Test
    void theWholeUpgradeIncludesThePreflight() {
        Samples samples = new Samples();

        UpgradeSteps.of(RECORDING, STABLE_FOR).addTo(samples);

        assertThat(samples.results())
                .extracting(result -> result.title() + " | " + result.row().get(1))
                .contains(
                        "preflight | 4.5 s",
                        "wave: drain | 3.1 s",
                        "between the waves, and the final gate | 0.3 s",
                        "upgrade | 47.2 s",
                        "upgrade / drains and gate windows | 1.80 ×");
    }

    @Test
    void withoutDrainsTheMultipleIsThatOfTheGateWindows() {
        assertThat(UpgradeSteps.multiple(Duration.ofMinutes(2), Duration.ZERO, 4, STABLE_FOR)).isEqualTo(3.0);
    }

    @Test
    void aMissingStepIsNotTakenFromAnotherWave() {
        assertThatThrownBy(() -> UpgradeSteps.of(without("1799056832500"), STABLE_FOR))
                .hasMessageContaining("no record of \"" + UpgradeSteps.STOPPING);
        assertThatThrownBy(() -> UpgradeSteps.of(without("10:00:29.100Z"), STABLE_FOR))
                .hasMessageContaining("2 waves started and 1 passed");
    }

    private static List<String> without(String time) {
        return RECORDING.stream().filter(line -> !line.contains(time)).toList();
    }

    private static UpgradeSteps.Wave wave(int hold, int drain, int replacement, int jvm, int handshakes, int probe) {
        return new UpgradeSteps.Wave(
                Duration.ofMillis(hold),
                Duration.ofMillis(drain),
                Duration.ofMillis(replacement),
                Duration.ofMillis(jvm),
                Duration.ofMillis(handshakes),
                Duration.ofMillis(probe),
                STABLE_FOR);
    }
}

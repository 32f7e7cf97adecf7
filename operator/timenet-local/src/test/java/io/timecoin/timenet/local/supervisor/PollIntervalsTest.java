package io.timecoin.timenet.local.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollIntervalsTest {
    @ParameterizedTest
    @CsvSource({
        "100, PT1S, PT0.1S, PT1S",
        "100, PT1S, PT2S, PT6S",
        "100, PT1S, PT20S, PT25S",
        "100, PT0S, PT2S, PT0S",
        "4, PT1S, PT2S, PT1S"
    })
    void duringAWaveThePauseFollowsTheCostOfAReconcileUpToTheUsualInterval(
            int nodes, Duration ofSmallNetwork, Duration lastTook, Duration pause) {
        assertThat(new PollIntervals(nodes).reconcileInWave(ofSmallNetwork, lastTook)).isEqualTo(pause);
    }

    @ParameterizedTest
    @CsvSource({"0, PT1S", "20, PT1S", "21, PT2S", "49, PT3S", "100, PT3S"})
    void thePollTimeoutGrowsWithTheNodesThatShareTheMachine(int nodes, Duration timeout) {
        assertThat(new PollIntervals(nodes).pollTimeout()).isEqualTo(timeout);
    }

    @ParameterizedTest
    @CsvSource({"PT0S, true", "PT9M59S, true", "PT10M, false", "PT48H, false"})
    void aBlockedWaveIsPolledQuicklyOnlyForTheProgressDeadline(Duration age, boolean isQuick) {
        Instant waveStart = Instant.EPOCH.plus(Duration.ofHours(1));
        RolloutStatus wave =
                RolloutStatus.builder("new", "image", RolloutStep.UPGRADING, Instant.EPOCH)
                        .from("old")
                        .upgrading(List.of("gold-0"))
                        .waveStartedAt(waveStart)
                        .build();

        assertThat(PollIntervals.isInWave(wave, Duration.ofMinutes(10), waveStart.plus(age))).isEqualTo(isQuick);
    }
}

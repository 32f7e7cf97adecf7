package io.timecoin.timenet.local.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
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
}

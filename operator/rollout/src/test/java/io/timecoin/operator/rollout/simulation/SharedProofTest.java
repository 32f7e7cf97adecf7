package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two owners upgrade one chain with 10-minute blocks, and neither knows what the other does. */
class SharedProofTest {
    @ParameterizedTest
    @CsvSource({
        "3, 0, GOOD, COMPLETE",
        "2, 60, GOOD, COMPLETE",
        "3, 0, NEVER_SIGNS, ROLLED_BACK",
        "2, 60, NEVER_SIGNS, ROLLED_BACK"
    })
    void noBlockIsLate(int votersEach, int secondsApart, Behaviour image, RolloutStep end) {
        SharedChain chain = new SharedChain(votersEach, votersEach, "10m");

        chain.upgrade(0, image).run(Duration.ofSeconds(secondsApart)).upgrade(1, image);

        assertThat(chain.toEnd()).containsExactly(end, end);
        assertThat(chain.latestBlock()).isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void bothRollBackIfTheyHaltTheChainInTheSameSecond() {
        SharedChain chain = new SharedChain(2, 2, "10m");

        chain.upgrade(0, Behaviour.NEVER_SIGNS).upgrade(1, Behaviour.NEVER_SIGNS);

        assertThat(chain.toEnd()).containsExactly(RolloutStep.ROLLED_BACK, RolloutStep.ROLLED_BACK);
        assertThat(chain.latestBlock()).isBetween(Duration.ofMinutes(1), Duration.ofMinutes(30));
    }
}

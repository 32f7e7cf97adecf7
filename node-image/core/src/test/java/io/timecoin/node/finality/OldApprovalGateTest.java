package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.finality.api.KeyState;
import io.timecoin.node.finality.gate.ApprovalObstacle;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Repeats the tests under rule set 3, and adds those of lock reports. */
class OldApprovalGateTest extends ApprovalGateTest {
    @BeforeEach
    void beginUnderRuleSet3() {
        underRuleSet3();
    }

    @Test
    void aVoterThatHasLeftStillReportsItsLocks() {
        world.beginSet(List.of(1, 2, 3));
        take(world.commit(NOW));

        assertThat(node.obstacles()).containsExactly(ApprovalObstacle.NOT_A_VOTER, ApprovalObstacle.HANDOVER);
        assertThat(approvedAfter(payment)).isEmpty();
        assertThat(node.reportOf(0)).isNotEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("keyStates")
    void anObstacleOfTheKeyStopsReports(ApprovalObstacle obstacle, KeyState key) {
        handOver(List.of());
        assertThat(node.reportOf(0)).isNotEmpty();

        world.keyState = key;

        assertThat(node.obstacles()).containsExactly(obstacle);
        assertThat(node.reportOf(0)).isEmpty();
    }
}

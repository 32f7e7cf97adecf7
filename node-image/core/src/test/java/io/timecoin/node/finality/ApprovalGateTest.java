package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.KeyState;
import io.timecoin.node.finality.gate.ApprovalObstacle;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each obstacle is named, and keeps the key from what it must not sign. */
class ApprovalGateTest extends ScriptedVoters {
    ApprovalGateTest() {
        super(RuleSet.THIRD);
    }

    private final Transaction payment = world.payment();

    static Stream<Arguments> keyStates() {
        return Stream.of(
                Arguments.of(ApprovalObstacle.HALTED, new KeyState(true, false, false, false, true, false)),
                Arguments.of(ApprovalObstacle.RECOVERY, new KeyState(false, true, false, false, true, false)),
                Arguments.of(ApprovalObstacle.BEHIND, new KeyState(false, false, true, false, true, false)),
                Arguments.of(ApprovalObstacle.SYNCING, new KeyState(false, false, false, true, true, false)),
                Arguments.of(ApprovalObstacle.STORE_INCOMPLETE, KeyState.caughtUp(false)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("keyStates")
    void anObstacleOfTheKeyStopsApprovalsRepeatsAndReports(ApprovalObstacle obstacle, KeyState key) {
        handOver(List.of());
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        assertThat(node.reportOf(0)).isNotEmpty();

        world.keyState = key;

        assertThat(node.obstacles()).containsExactly(obstacle);
        assertThat(approvedAfter(world.payments(1).getFirst())).isEmpty();
        assertThat(node.newestApprovals()).isEmpty();
        assertThat(node.reportOf(0)).isEmpty();
    }

    @Test
    void aVoterThatHasLeftStillReportsItsLocks() {
        world.beginSet(List.of(1, 2, 3));
        take(world.commit(NOW));

        assertThat(node.obstacles()).containsExactly(ApprovalObstacle.NOT_A_VOTER, ApprovalObstacle.HANDOVER);
        assertThat(approvedAfter(payment)).isEmpty();
        assertThat(node.reportOf(0)).isNotEmpty();
    }

    @Test
    void aBacklogStopsNewApprovalsAndNotRepeats() {
        world.blocksCarry(1);
        for (Transaction queued : world.payments(3)) {
            approvedAfter(queued);
            show(queued, 0);
        }
        gossip(payment);

        assertThat(node.obstacles()).containsExactly(ApprovalObstacle.BACKLOG);
        assertThat(approvedAfter()).isEmpty();
        assertThat(node.newestApprovals()).isNotEmpty();
    }
}

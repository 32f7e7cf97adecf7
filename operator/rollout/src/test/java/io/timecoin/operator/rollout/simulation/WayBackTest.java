package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults of a release that has completed do not undo the change that replaces it. */
class WayBackTest {
    private static final String EARLIER = "time-node:1.0.0";
    private static final String FIXED = "time-node:1.1.1";

    private final ObservedRollout rollout =
            new ObservedRollout(ObservedRollout.early(ObservedRollout.voters(4, "10m"), false));
    private final FakeNetwork network = rollout.network;

    private void complete() {
        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
        rollout.run(Duration.ofMinutes(21));
    }

    /** Makes the voters that still run the stable revision fail. */
    private void strike(String stable, Behaviour fault) {
        network.nodes().stream().filter(node -> node.assigned.equals(stable)).forEach(node -> node.behaviour = fault);
    }

    private RolloutStep replace(String image, Behaviour fault, boolean hasOneFailed) {
        complete();
        String stable = rollout.scenario.revision();
        if (hasOneFailed) {
            network.node("gold-0").behaviour = fault;
        }
        rollout.run(Duration.ofMinutes(1)).scenario.upgrade(image, Behaviour.GOOD);
        rollout.scenario.runUntilWave(1);
        rollout.run(Duration.ofSeconds(30));
        strike(stable, fault);
        return rollout.toEnd();
    }

    @ParameterizedTest
    @CsvSource({EARLIER + ", CRASHES, false", EARLIER + ", NEVER_SIGNS, false", FIXED + ", CRASHES, true"})
    void votersThatFailOnTheStableRevisionGetTheChange(String image, Behaviour fault, boolean hasOneFailed) {
        assertThat(replace(image, fault, hasOneFailed)).isEqualTo(RolloutStep.COMPLETE);
        assertThat(network.nodes()).allMatch(node -> node.behaviour == Behaviour.GOOD);
    }

    @Test
    void withoutSuchEvidenceANewReleaseIsBlamedForItsOldPeers() {
        assertThat(replace(FIXED, Behaviour.CRASHES, false)).isNotEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aFixThatIsBadItselfReachesOnlyTheVoterThatHadFailed() {
        complete();
        network.node("gold-0").behaviour = Behaviour.CRASHES;
        rollout.run(Duration.ofMinutes(1)).scenario.upgrade(FIXED, Behaviour.CRASHES);

        assertThat(rollout.run(Duration.ofMinutes(30)).changed()).containsExactly("gold-0");
    }

    @Test
    void anAutomaticRollbackRestartsNoVoterOnAnImageThatLacksTheRuleSet() {
        rollout.upgrade(Behaviour.NEVER_SIGNS).untilChanged(1);
        network.names().forEach(name -> network.reportRules(name, new NodeStatus.Rules(6, 6, List.of())));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.FAILED);
        assertThat(rollout.changed()).hasSize(1);
        assertThat(rollout.scenario.eventMessages(EventReason.ROLLBACK_FAILED))
                .singleElement()
                .asString()
                .contains("knows rule sets up to 5");
    }
}

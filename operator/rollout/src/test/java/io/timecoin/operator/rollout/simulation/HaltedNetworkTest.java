package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rollouts on a halted chain, and cases that must not count as a halt. */
class HaltedNetworkTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);

    @Test
    void chainHaltedWithoutQuorumRestartsAllAtOnce() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.stop("gold-0");
        scenario.network.stop("silver-0");
        scenario.run(Duration.ofMinutes(1));
        assertThat(FailureTest.condition(scenario, "Ready").getMessage())
                .isEqualTo(
                        "quorum: 2 of 4 masternodes live, needs 3; gold-0 (down), silver-0 (down)"
                                + "; bring them back; only if they are gone for good, run timenet recover --lost gold-0,silver-0, see docs/disaster-recovery.md#a-lost-quorum");
        assertThat(scenario.status().phase()).isEqualTo(Phase.DEGRADED);

        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().strategy()).isEqualTo(RolloutStrategy.ALL_AT_ONCE);
        assertThat(scenario.rollout().wave()).isEqualTo(1);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_STARTED).getLast())
                .isEqualTo("time-node:1.0.1 rolls out to 4 masternodes all at once: the chain has halted already");
        assertThat(scenario.eventMessages(EventReason.QUORUM_REGAINED)).hasSize(1);
    }

    @Test
    void masternodesThatTheirOwnerStoppedAreToBeStartedBeforeARecoveryIsTried() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.stopByOwner("gold-0");
        scenario.network.stopByOwner("silver-0");
        scenario.run(Duration.ofMinutes(1));

        assertThat(FailureTest.condition(scenario, "Degraded").getMessage())
                .contains("; start them with timenet start gold-0 silver-0; only if they are gone");
    }

    @Test
    void quorumIsNotReportedRegainedWhileNoNodeAnswers() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.stop("gold-0");
        scenario.network.stop("silver-0");
        scenario.run(Duration.ofSeconds(15));

        scenario.network.names().forEach(name -> scenario.network.hide(name, true));
        scenario.network.start("gold-0");
        scenario.network.start("silver-0");
        scenario.run(Duration.ofSeconds(5));
        assertThat(scenario.eventMessages(EventReason.QUORUM_LOST)).isNotEmpty();
        assertThat(scenario.eventMessages(EventReason.QUORUM_REGAINED)).isEmpty();
    }

    @Test
    void chainHaltedWithoutHandshakesRestartsAllAtOnce() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.define(Revision.of(FOUR), Behaviour.CANNOT_HANDSHAKE);
        scenario.network.names().forEach(scenario.network::start);
        scenario.run(Duration.ofMinutes(1));

        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().strategy()).isEqualTo(RolloutStrategy.ALL_AT_ONCE);
    }

    @Test
    void aMomentWithoutQuorumDoesNotTurnARolloutIntoAllAtOnce() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.stop("gold-0");
        scenario.network.stop("silver-0");
        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).run(Duration.ofSeconds(5));
        assertThat(scenario.rollout().strategy()).isNull();

        scenario.network.start("gold-0");
        scenario.runUntil(Duration.ofMinutes(1), _ -> scenario.rollout().strategy() != null);
        scenario.network.start("silver-0");
        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().strategy()).isEqualTo(RolloutStrategy.PARALLEL);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void theUpgradeOfAChainWhoseVotersAreLostWaitsForAQuorumWithoutADeadline() {
        Scenario scenario = upgradedWithTwoLost(Behaviour.GOOD).run(Duration.ofMinutes(20));

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).isEmpty();
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getReason()).isEqualTo("QuorumLost");
        assertThat(scenario.network.revisionOf("free-0")).isEqualTo(Revision.of(scenario.spec()).id());
        assertThat(scenario.network.names()).as("nothing is removed while the chain lists it").hasSize(4);
    }

    @Test
    void acceptingARecoveryCompletesThatUpgrade() {
        Scenario scenario = upgradedWithTwoLost(Behaviour.GOOD).run(Duration.ofMinutes(1));
        String id = (scenario.network.height() + 1) + "-" + "ab".repeat(32);

        scenario.apply(
                        Networks.edit(scenario.spec(), tree -> tree.withArray("/recovery/accepted").add(id)),
                        Behaviour.GOOD)
                .tick();

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(scenario.status().stable())
                .isNotNull()
                .extracting(StableRevision::image)
                .isEqualTo("time-node:1.0.1");
    }

    @Test
    @Tag("slow")
    void anImageThatIsWrongItselfIsStillRolledBackOnAHaltedChain() {
        Scenario scenario = upgradedWithTwoLost(Behaviour.WRONG_VERSION).run(Duration.ofMinutes(20));

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).isNotEmpty();
        assertThat(scenario.network.revisionOf("free-0")).isEqualTo(Revision.of(FOUR).id());
    }

    private static Scenario upgradedWithTwoLost(Behaviour image) {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.breakHost("gold-0", true);
        scenario.network.breakHost("silver-0", true);
        scenario.run(Duration.ofMinutes(1));
        TimeNetworkSpec survivors =
                Networks.edit(
                        FOUR,
                        tree -> {
                            tree.withArray("/recovery/lost").add("gold-0").add("silver-0");
                            tree.withObject("/masternodes/0").put("replicas", 0);
                            tree.withObject("/masternodes/1").put("replicas", 0);
                        });
        return scenario.apply(Networks.withImage(survivors, "time-node:1.0.1"), image);
    }
}

package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.status.VoterAbstention;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter that has lost its disk does not count, and neither fails nor hurries a rollout. */
class LostDiskTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    /** Under rule set 4, the wait lasts for several slots. */
    private static ObservedRollout running(int voters) {
        ObservedRollout rollout = new ObservedRollout(ObservedRollout.voters(voters, "10m"));
        rollout.network.follow(4);
        return rollout;
    }

    private static Condition condition(ObservedRollout rollout, ConditionType type) {
        return type.findIn(rollout.scenario.status()).orElseThrow();
    }

    private static ObservedRollout afterBlocks(ObservedRollout rollout, int blocks) {
        long height = rollout.network.height() + blocks;
        return rollout.until(() -> rollout.network.height() >= height).run(SOON);
    }

    /** Leaves a voter that signs blocks, and counts after the next one. */
    private static ObservedRollout mute(ObservedRollout rollout, String name) {
        rollout.network.loseDisk(name);
        return afterBlocks(rollout, 2);
    }

    @Test
    void theStatusNamesTheVoterAndWhenItCountsAgain() {
        ObservedRollout rollout = running(4);
        long countsAt = rollout.network.height() + 3;
        Instant due = rollout.network.nextSlot().plus(Duration.ofMinutes(20));
        rollout.network.loseDisk("gold-3");
        rollout.run(SOON);

        for (int block = 0; block < 3; block++) {
            assertThat(condition(rollout, ConditionType.FAULT_TOLERANT))
                    .extracting(Condition::getStatus, Condition::getReason, Condition::getMessage)
                    .containsExactly(
                            "False",
                            "VoterAbstains",
                            "gold-3 has lost its disk, and counts again after a closing block, from height %d, due at %s; payments need 3 of 4 voters, so stop no other voter"
                                    .formatted(countsAt, due));
            assertThat(rollout.scenario.status().chain()).extracting(ChainStatus::counting).isEqualTo(3);
            assertThat(condition(rollout, ConditionType.DEGRADED).getStatus()).isEqualTo("False");
            afterBlocks(rollout, 1);
        }

        assertThat(UnhealthyConditions.of(rollout.scenario.status())).isEmpty();
    }

    @Test
    void aNetworkThatWakesWithoutAQuorumOfDisksNamesTheRemedyBeforeItsDeadline() {
        ObservedRollout rollout = running(4);
        rollout.scenario.edit(tree -> tree.put("hibernated", true));
        rollout.run(SOON);
        rollout.scenario.edit(tree -> tree.put("hibernated", false));
        rollout.run(Duration.ofSeconds(1));
        rollout.network.loseDisk("gold-2");
        rollout.network.loseDisk("gold-3");

        rollout.run(Duration.ofMinutes(2));

        assertThat(condition(rollout, ConditionType.DEGRADED).getMessage()).contains("timenet recover");
    }

    @Test
    void sevenVotersTolerateAnotherLossBesideIt() {
        ObservedRollout rollout = mute(running(7), "gold-3");

        assertThat(condition(rollout, ConditionType.FAULT_TOLERANT).getStatus()).isEqualTo("True");
        assertThat(condition(rollout, ConditionType.FAULT_TOLERANT).getMessage())
                .startsWith("gold-3 has lost its disk")
                .endsWith("1 more may fail");
    }

    @Test
    void aVoterOfTheLastReleaseDoesNotCountAlthoughItIsReady() {
        ObservedRollout rollout = running(4);
        rollout.network.abstain("gold-3", 18);
        rollout.run(SOON);

        assertThat(condition(rollout, ConditionType.FAULT_TOLERANT).getReason()).isEqualTo("VoterAbstains");
        assertThat(rollout.scenario.status().members())
                .filteredOn(member -> !member.ready())
                .extracting(MemberStatus::pod)
                .containsExactly("gold-3");
    }

    @Test
    void muteVotersKeepTheChainFromHaltingAndTheStatusNamesTheRecovery() {
        ObservedRollout rollout = running(4);
        rollout.network.loseDisk("gold-0");
        afterBlocks(rollout, 2).network.loseDisk("gold-1");
        afterBlocks(rollout, 4);

        assertThat(condition(rollout, ConditionType.READY).getStatus()).isEqualTo("True");
        assertThat(condition(rollout, ConditionType.PAYMENTS_FINAL).getMessage())
                .contains(
                        "gold-0 has lost its disk, and cannot count again without help",
                        "waiting does not help: run timenet recover, see");
        assertThat(rollout.upgrade(Behaviour.GOOD).run(Duration.ofMinutes(15)).changed()).isEmpty();
        assertThat(rollout.scenario.rollout().onHaltedChain()).isFalse();
    }

    @Test
    void aChainOnWhichTooManyAbstainHasLostItsQuorum() {
        ObservedRollout rollout = running(4);
        List.of("gold-0", "gold-1").forEach(rollout.network::loseDisk);
        rollout.run(SOON);

        assertThat(condition(rollout, ConditionType.READY).getReason()).isEqualTo("QuorumLost");
        assertThat(condition(rollout, ConditionType.READY).getMessage())
                .contains("gold-0 (abstains", "run timenet recover, see");
    }

    @ParameterizedTest
    @CsvSource({"4, 30", "4, 700", "7, 700"})
    void aLostVolumeOnlyDelaysAGoodChange(int voters, int secondsAfterFirstRestart) {
        ObservedRollout rollout = running(voters).upgrade(Behaviour.GOOD).untilChanged(1);
        String canary = rollout.changed().getFirst();
        rollout.run(Duration.ofSeconds(secondsAfterFirstRestart)).network.loseDisk(canary);

        rollout.until(() -> {
            assertThat(ConditionType.STALLED.findIn(rollout.scenario.status())).isEmpty();
            return rollout.scenario.rollout().completedAt() != null;
        });

        assertThat(rollout.scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void anImageThatAbstainsForGoodIsRolledBack() {
        ObservedRollout rollout = running(4).upgrade(Behaviour.GOOD).untilChanged(1);
        FakeNode canary = rollout.network.node(rollout.changed().getFirst());
        canary.lostDisk = Optional.of(new VoterAbstention(VoterAbstention.Cause.LOST_DISK, 1_000, 1_001, true));

        rollout.until(() -> rollout.scenario.rollout().failure() != null);

        assertThat(rollout.mostChanged()).isEqualTo(1);
    }

    @Test
    void aRollbackStopsNoWorkingVoterThatPaymentsNeed() {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.withRollout(
                                ObservedRollout.voters(4, "10m"),
                                tree -> tree.put("canary", 1).put("promotion", "Manual")));
        rollout.upgrade(Behaviour.GOOD).until(() -> Promotions.hold(rollout.scenario.rollout()).isPresent());
        mute(rollout, "gold-3").scenario.annotate(AbortAnnotation.ANNOTATION, rollout.scenario.revision());

        rollout.until(() -> rollout.changed().isEmpty());

        assertThat(rollout.network.node("gold-3").lostDisk).isEmpty();
    }

    @Test
    void noOtherVoterHibernatesMeanwhile() {
        ObservedRollout rollout = mute(running(4), "gold-3");
        rollout.scenario.edit(tree -> tree.withArray("hibernate").add("gold-0"));

        assertThat(rollout.run(SOON).scenario.status().hibernated()).isEmpty();
        assertThat(afterBlocks(rollout, 1).scenario.status().hibernated()).containsExactly("gold-0");
    }
}

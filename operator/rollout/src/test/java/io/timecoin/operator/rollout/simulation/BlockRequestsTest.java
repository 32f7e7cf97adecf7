package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.AheadOfScheduleTest.beforeSlot;
import static io.timecoin.operator.rollout.simulation.ObservedRollout.early;
import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the operator requests an extra block, and what a rollout proves with it. All times are virtual. */
@Tag("slow")
class BlockRequestsTest {
    @ParameterizedTest
    @CsvSource({
        "Testnet, 10m, 5, , true",
        "Mainnet, 10m, 5, , true",
        "Testnet, 10m, 5, false, false",
        "Testnet, 10m, 4, true, false",
        "Testnet, 11s, 5, , true",
        "Testnet, 10s, 5, true, false"
    })
    void theRuleSetTheIntervalAndOneFieldDecide(
            String network, String interval, int rules, @Nullable Boolean field, boolean asks) {
        TimeNetworkSpec spec =
                Networks.edit(voters(4, interval), tree -> tree.withObject("/chain").put("network", network));
        ObservedRollout rollout = new ObservedRollout(field == null ? spec : early(spec, field));
        rollout.network.follow(rules);

        assertThat(
                        requestsDuring(
                                        rollout,
                                        () ->
                                                assertThat(rollout.upgrade(Behaviour.GOOD).toEnd())
                                                        .isEqualTo(RolloutStep.COMPLETE))
                                > 0)
                .isEqualTo(asks);
        assertThat(requestsDuring(rollout, () -> rollout.run(Duration.ofMinutes(1)))).as("afterwards").isZero();
    }

    @Test
    void fiveUpgradesInARowNeedNoSlot() {
        ObservedRollout rollout = beforeSlot(595);
        long slots = rollout.network.scheduledBlocks();

        for (int release = 1; release <= 5; release++) {
            rollout.scenario.upgrade("time-node:1.%d.0".formatted(release), Behaviour.GOOD);
            assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        }
        assertThat(rollout.network.scheduledBlocks()).isEqualTo(slots);
    }

    @ParameterizedTest
    @CsvSource({"3, false", "4, true"})
    void anotherVoterIsAskedIfOneRefusesAndSlotsRemainIfAllDo(int refusing, boolean needsSlots) {
        ObservedRollout rollout = beforeSlot(590);
        long slots = rollout.network.scheduledBlocks();
        rollout.network.nodes().stream().limit(refusing).forEach(node -> node.refusesBlockRequests = true);

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.network.scheduledBlocks() > slots).isEqualTo(needsSlots);
    }

    @Test
    void aReleaseThatCannotLeadDoesNotReachTheLastVoter() {
        ObservedRollout rollout = beforeSlot(590).upgrade(Behaviour.GOOD);
        rollout.network.define(Revision.of(rollout.scenario.spec()), Defect.NEVER_PROPOSES);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(rollout.mostChanged()).isEqualTo(3);
        assertThat(rollout.scenario.rollout().failure()).contains("led no block with the change");
    }

    @Test
    void aRequestedBlockThatAQuorumDoesNotDecideFailsTheChangeBeforeItsSlot() {
        ObservedRollout rollout = beforeSlot(590);
        rollout.scenario.edit(tree -> tree.withObject("/rollout").put("strategy", "AllAtOnce"));
        rollout.upgrade(Behaviour.GOOD).network.define(Revision.of(rollout.scenario.spec()), Defect.NEVER_PROPOSES);
        long slots = rollout.network.scheduledBlocks();

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(rollout.scenario.rollout().failure()).contains("a live quorum has not decided it");
        assertThat(rollout.network.scheduledBlocks()).isEqualTo(slots);
    }

    @Test
    void aConfigMapThatTurnsBadMidwaySilencesOneVoterAlsoThroughTheRollback() {
        ObservedRollout rollout = beforeSlot(590).upgrade(Behaviour.GOOD).untilChanged(1);
        rollout.network.spoilStarts(Set.of("gold"), Behaviour.NEVER_SIGNS);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.FAILED);
        assertThat(rollout.network.nodes()).filteredOn(node -> node.behaviour == Behaviour.NEVER_SIGNS).hasSize(1);
        assertThat(rollout.scenario.rollout().failure()).contains("signed no block on the stable revision");
    }

    @Test
    void theWavesOfARollbackAwaitNoBlock() {
        ObservedRollout rollout = beforeSlot(590).upgrade(Behaviour.GOOD).untilChanged(3);
        rollout.network.nodes().forEach(node -> node.refusesBlockRequests = true);
        long height = rollout.network.height();

        rollout.scenario.annotate(AbortAnnotation.ANNOTATION, rollout.scenario.revision());

        assertThat(rollout.until(() -> rollout.changed().isEmpty()).network.height()).isEqualTo(height);
    }

    @Test
    void aMainnetSoaksAfterItsFirstWaveButNotOnTheWayBack() {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.edit(voters(4, "10m"), tree -> tree.withObject("/chain").put("network", "Mainnet")));
        String before = rollout.scenario.spec().image();

        assertThat(rollout.upgrade(Behaviour.GOOD).run(Duration.ofMinutes(5)).changed()).hasSize(1);
        rollout.until(Duration.ofMinutes(2), () -> rollout.scenario.rollout().step() == RolloutStep.COMPLETE);
        rollout.scenario.upgrade(before, Behaviour.GOOD);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.scenario.eventMessages(EventReason.ROLLOUT_HELD))
                .singleElement()
                .asString()
                .contains("firstWaveSoak");
    }

    @Test
    void aNewVoterNeedsNoSlotEvenAfterAReboot() {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.edit(voters(4, "10m"), tree -> tree.withObject("/chain").put("admission", "Free")));
        rollout.network.admitMasternodes();
        rollout.network.seats.byMotion = true;
        rollout.network.names().forEach(rollout.network::start);
        long slots = rollout.network.scheduledBlocks();

        rollout.scenario.scale(0, 5);

        assertThat(rollout.until(() -> rollout.network.isMember("gold-4")).network.scheduledBlocks()).isEqualTo(slots);
    }

    @Test
    void extraBlocksDoNotDelayTheReportOfAMissingScheduledOne() {
        ObservedRollout rollout = beforeSlot(30);
        rollout.network.keepBusy(true);
        rollout.run(Duration.ofSeconds(20)).network.nodes().forEach(node -> node.proposes = false);

        assertThat(FailureTest.condition(rollout.run(Duration.ofMinutes(3)).scenario, "BlocksAdvancing").getReason())
                .isEqualTo("BlocksStopped");
    }

    private static long requestsDuring(ObservedRollout rollout, Runnable time) {
        int before = rollout.scenario.operator.actions().size();
        time.run();
        return rollout.scenario.operator.actions().stream()
                .skip(before)
                .filter(Action.RequestBlock.class::isInstance)
                .count();
    }
}

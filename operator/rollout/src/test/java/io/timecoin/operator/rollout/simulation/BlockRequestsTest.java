package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.AheadOfScheduleTest.beforeSlot;
import static io.timecoin.operator.rollout.simulation.ObservedRollout.early;
import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.EarlyBlockStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a rollout asks for a block before its slot, and what the status says in the gap. All times are virtual. */
@Tag("slow")
class BlockRequestsTest {
    @ParameterizedTest
    @CsvSource({
        "Testnet, 10m, , true",
        "Testnet, 10m, false, false",
        "Mainnet, 10m, , false",
        "Mainnet, 10m, true, true",
        "Testnet, 60s, , true",
        "Testnet, 59s, true, false"
    })
    void theNetworkTheIntervalAndOneFieldDecide(
            String network, String interval, @Nullable Boolean field, boolean asks) {
        TimeNetworkSpec spec =
                Networks.edit(voters(4, interval), tree -> tree.withObject("/chain").put("network", network));
        ObservedRollout rollout = new ObservedRollout(field == null ? spec : early(spec, field));
        assertThat(requested(rollout)).as("at the first start").isEmpty();

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);

        assertThat(requested(rollout).isEmpty()).isNotEqualTo(asks);
    }

    @Test
    void anUpgradeFromAnOlderReleaseAsksOnlyOnceEveryMasternodeHasLeftIt() {
        ObservedRollout rollout = beforeSlot(500);
        rollout.network.nodes().forEach(node -> node.opensEarly = false);
        rollout.upgrade(Behaviour.GOOD);
        for (int changed = 1; changed <= 4; changed++) {
            rollout.untilChanged(changed);
            assertThat(requested(rollout)).isEmpty();
            rollout.changed().forEach(name -> rollout.network.node(name).opensEarly = true);
        }

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);

        assertThat(requested(rollout)).containsExactly(rollout.network.height());
    }

    @Test
    void oneVotersBacklogHoldsTheRequestBackWhileItLasts() {
        ObservedRollout rollout = beforeSlot(590);
        rollout.network.node("gold-3").isBacklogged = true;

        rollout.upgrade(Behaviour.GOOD).run(Duration.ofMinutes(3));
        assertThat(requested(rollout)).isEmpty();

        rollout.network.node("gold-3").isBacklogged = false;
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(requested(rollout)).hasSize(2);
    }

    @Test
    void refusedRequestsLeaveTheBlocksAtTheirSlotsAndNoneIsCalledEarly() {
        ObservedRollout rollout = beforeSlot(590);
        rollout.network.nodes().forEach(node -> node.refusesBlockRequests = true);

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);

        assertThat(requested(rollout)).hasSize(2);
        assertThat(rollout.network.cameEarly()).isFalse();
        assertThat(blocks(rollout).getMessage()).isEqualTo("blocks are advancing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGapIsShownWithItsEndAndIsNoFault(boolean losesStatus) {
        ObservedRollout rollout = inGap();
        long height = rollout.network.height();
        Instant due = rollout.network.nextSlot();
        assertThat(requireNonNull(rollout.scenario.status().chain()).earlyBlock())
                .isEqualTo(new EarlyBlockStatus(height, due));
        if (losesStatus) {
            rollout.scenario.operator.loseStatus();
        }
        rollout.run(Duration.ofMinutes(12));
        assertThat(blocks(rollout).getMessage()).endsWith("the newest came early, and the next is due at " + due);

        rollout.until(() -> {
            assertThat(blocks(rollout).getStatus()).isEqualTo("True");
            assertThat(FailureTest.condition(rollout.scenario, "Degraded").getStatus()).isEqualTo("False");
            return rollout.network.height() > height;
        });

        assertThat(blocks(rollout.run(Duration.ofSeconds(5))).getMessage()).isEqualTo("blocks are advancing");
        assertThat(requireNonNull(rollout.scenario.status().chain()).earlyBlock()).isNull();
        assertThat(rollout.network.missedSlots()).isZero();
    }

    @Test
    void aLateBlockAfterTheGapIsReportedAsSoonAsAnyAndKeepsTheRollbackPossible() {
        Duration usual = untilReportedLate(beforeSlot(590));
        ObservedRollout rollout = inGap();

        assertThat(untilReportedLate(rollout)).isBetween(Duration.ofMinutes(2), usual);

        assertThat(rollout.run(Duration.ofMinutes(20)).scenario.rollout().finalizedAt()).isNull();
    }

    @Test
    void clocksThatWereFurtherAheadThanRequestsGoAreStillReported() {
        ObservedRollout rollout = inGap();
        rollout.network.skewClocks(Duration.ofHours(1));
        rollout.run(Duration.ofSeconds(20));
        rollout.network.skewClocks(Duration.ZERO);

        assertThat(blocks(rollout.run(Duration.ofMinutes(11))).getReason()).isEqualTo("ChainAheadOfClock");
    }

    /** Makes the voters miss the next slot, and returns how long after it the status says so. */
    private static Duration untilReportedLate(ObservedRollout rollout) {
        Instant due = rollout.network.nextSlot();
        rollout.network.skewClocks(Duration.ofHours(-1));
        rollout.run(Duration.between(rollout.network.now(), due)).scenario.everySecond();
        rollout.until(() -> blocks(rollout).getReason().equals("BlocksStopped"));
        return Duration.between(due, rollout.network.now());
    }

    private static ObservedRollout inGap() {
        ObservedRollout rollout = beforeSlot(590);
        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
        return rollout;
    }

    private static Condition blocks(ObservedRollout rollout) {
        return FailureTest.condition(rollout.scenario, "BlocksAdvancing");
    }

    private static List<Long> requested(ObservedRollout rollout) {
        return rollout.scenario.operator.actions().stream()
                .filter(Action.RequestBlock.class::isInstance)
                .map(action -> ((Action.RequestBlock) action).height())
                .distinct()
                .toList();
    }
}

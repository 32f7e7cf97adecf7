package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.gates.FirstBlock;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which waves wait for a block, at the default interval of ten minutes. */
class FirstBlockTest {
    @Test
    void theFirstWaveWaitsForABlockAndSaysWhenItIsDue() {
        ObservedRollout rollout = onSchedule(voters(4, "10m")).upgrade(Behaviour.GOOD);

        rollout.run(Duration.ofMinutes(5));

        assertThat(rollout.changed()).containsExactly("gold-0");
        assertThat(FirstBlock.isAwaited(rollout.scenario.rollout())).isTrue();
        assertThat(FailureTest.condition(rollout.scenario, "RolloutComplete").getMessage())
                .isEqualTo(
                        "wave 1/4: blocks: the change is unproven until a block above height %d is signed by gold-0, the next is due at %s"
                                .formatted(rollout.network.height(), rollout.network.nextSlot()));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "3, 3"})
    void thatBlockCountsTowardsMinAdvanceButOneMustFollowTheLastRestart(int minAdvance, int blocks) {
        ObservedRollout rollout = withBlockGate(gate -> gate.put("minAdvance", minAdvance));
        long before = rollout.network.height();

        assertThat(blocksUntilAllAreChanged(rollout.upgrade(Behaviour.GOOD))).isEqualTo(1);
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.network.height() - before).isEqualTo(blocks);
    }

    @Test
    void theBlockOfAnOnlyWaveDoesNotCountTwice() {
        ObservedRollout rollout = BadChangeTest.fourPools("10m");
        long before = rollout.network.height();

        rollout.scenario.apply(BadChangeTest.withSetting(rollout.scenario.spec(), 0), Behaviour.GOOD);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.network.height() - before).isEqualTo(2);
    }

    @Test
    void settingsOfOtherPoolsWaitForABlockOnlyAtTheLimit() {
        ObservedRollout rollout =
                onSchedule(
                        Networks.edit(
                                ObservedRollout.withDefaults(Networks.spec(Networks.FOUR), "10m"),
                                tree -> {
                                    tree.withObject("/masternodes/0").put("replicas", 4);
                                    tree.withObject("/rollout").put("maxUnavailable", 1);
                                }));
        long before = rollout.network.height();

        rollout.scenario.apply(BadChangeTest.withSetting(rollout.scenario.spec(), 0, 1, 2, 3), Behaviour.GOOD);

        assertThat(rollout.untilChanged(3).network.height() - before).isEqualTo(1);
        assertThat(rollout.untilChanged(4).network.height() - before).isEqualTo(2);
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void anyBlockWillDoIfSignaturesAreNotChecked() {
        ObservedRollout rollout = withBlockGate(gate -> gate.put("signedByUpgraded", false));
        long before = rollout.network.height();

        rollout.upgrade(Behaviour.NEVER_SIGNS).untilChanged(2);

        assertThat(rollout.network.height() - before).isEqualTo(1);
    }

    @Test
    void whenFinalWaivesTheBlock() {
        ObservedRollout rollout = withBlockGate(gate -> gate.put("when", "Final"));

        assertThat(blocksUntilAllAreChanged(rollout.upgrade(Behaviour.GOOD))).isZero();
    }

    @Test
    void aPlainRestartNeedsOneBlock() {
        ObservedRollout rollout = onSchedule(voters(4, "10m"));

        rollout.scenario.edit(tree -> tree.withObject("/rollout").put("restartAt", "now"));

        assertThat(blocksUntilAllAreChanged(rollout)).isEqualTo(1);
    }

    @Test
    void soDoesThatOfPoolsWhichDifferOnlyInTheirTiers() {
        ObservedRollout rollout = BadChangeTest.fourPools("10m");
        rollout.network.follow(4);

        rollout.scenario.edit(tree -> tree.withObject("/rollout").put("restartAt", "now"));

        assertThat(blocksUntilAllAreChanged(rollout)).isEqualTo(1);
    }

    @Test
    void aReturnToTheEarlierImageNeedsOneBlock() {
        ObservedRollout rollout = onSchedule(voters(4, "10m"));
        rollout.upgrade(Behaviour.GOOD).toEnd();
        rollout.scenario.upgrade("time-node:1.2.0", Behaviour.GOOD);
        rollout.toEnd();

        assertThat(blocksUntilAllAreChanged(rollout.upgrade(Behaviour.GOOD))).isEqualTo(1);
    }

    /** A server-side apply turns an emptied object into a null, which the API server refuses. */
    @Test
    void theStatusHasNoEmptyObjectOnceEveryVoterIsProven() {
        ObservedRollout rollout = onSchedule(voters(4, "10m"));
        rollout.scenario.edit(tree -> tree.withObject("/rollout").put("restartAt", "now"));

        rollout.until(() -> rollout.scenario.rollout().step() == RolloutStep.FINAL_GATE);

        assertThat(requireNonNull(rollout.scenario.rollout().proof()).unproven()).isEmpty();
        assertThat(FakeOperator.write(rollout.scenario.status())).doesNotContain("{}");
    }

    private static ObservedRollout withBlockGate(Consumer<ObjectNode> change) {
        return onSchedule(
                Networks.withRollout(voters(4, "10m"), tree -> change.accept(tree.withObject("/gates/blocks"))));
    }

    private static long blocksUntilAllAreChanged(ObservedRollout rollout) {
        long before = rollout.network.height();
        return rollout.untilChanged(4).network.height() - before;
    }

    private static ObservedRollout onSchedule(TimeNetworkSpec spec) {
        return new ObservedRollout(ObservedRollout.early(spec, false));
    }
}

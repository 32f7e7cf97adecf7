package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A halt lets a change reach every voter at once, so that all of them are unproven for whatever follows. */
class ChangeAfterHaltTest {
    private static final String CORRECTED = "time-node:1.2.0";
    private static final List<String> AWAY = List.of("gold-0", "silver-0");
    private static final Duration HALT = Duration.ofSeconds(190);
    private static final TimeNetworkSpec FOUR = ObservedRollout.withDefaults(ScalingTest.admitting("Free"), "2s");

    @Test
    void aCorrectionTakesTheUnprovenVotersBeforeOneThatIsRolledBackAlready() {
        ObservedRollout rollout = new ObservedRollout(FOUR);
        rollout.whileAway(AWAY, HALT, () -> rollout.upgrade(Behaviour.NEVER_APPROVES));
        rollout.until(() -> rollout.changed().size() == 3 && rollout.network.live() == 4);

        rollout.scenario.upgrade(CORRECTED, Behaviour.GOOD);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aCorrectionTakesTheVoterThatSignsNothingFirst() {
        ObservedRollout rollout = new ObservedRollout(pausingOnFailure());
        rollout.whileAway(
                AWAY,
                HALT,
                () -> {
                    rollout.upgrade(Behaviour.GOOD);
                    rollout.network.define(Revision.of(rollout.scenario.spec()), "gold", Behaviour.NEVER_SIGNS);
                });
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.PAUSED);
        long missed = rollout.network.missedSlots();

        rollout.scenario.upgrade(CORRECTED, Behaviour.GOOD);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.network.missedSlots()).isEqualTo(missed);
    }

    @Test
    void aCorrectionThatRenamesAPoolProvesTheVotersBeforeTheReplacementJoins() {
        ObservedRollout rollout = new ObservedRollout(pausingOnFailure());
        rollout.network.admitMasternodes();
        rollout.whileAway(AWAY, HALT, () -> rollout.upgrade(Behaviour.NEVER_APPROVES));
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.PAUSED);

        rollout.scenario.edit(tree -> tree.put("image", CORRECTED).withObject("/masternodes/0").put("name", "main"));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.network.isMember("main-0")).isTrue();
        assertThat(rollout.network.isMember("gold-0")).isFalse();
    }

    @Test
    void aRollbackGatesTheVotersThatWereOnlyAwayAsTheChangeBegan() {
        ObservedRollout rollout = new ObservedRollout(FOUR);
        rollout.network.syncSlowly("gold-0", Duration.ofMinutes(1));

        rollout.whileAway(AWAY, HALT, () -> rollout.upgrade(Behaviour.NEVER_APPROVES));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(rollout.network.live()).isEqualTo(4);
    }

    @Test
    void aRollbackThatSwitchesToAllAtOnceDoesNotCallItsOwnRestartALoss() {
        ObservedRollout rollout = new ObservedRollout(FOUR).upgrade(Behaviour.GOOD).untilChanged(3);
        FakeNetwork network = rollout.until(() -> rollout.network.live() == 4).network;
        List<String> changed = rollout.changed();
        rollout.scenario.annotate(AbortAnnotation.ANNOTATION, rollout.scenario.rollout().revision());
        rollout.until(() -> rollout.changed().size() < changed.size());
        String restarting =
                changed.stream().filter(name -> !rollout.changed().contains(name)).findFirst().orElseThrow();

        network.node(restarting).upAt = network.now().plusSeconds(40);
        network.breakHost(rollout.changed().getFirst(), true);
        rollout.run(Duration.ofSeconds(30));

        assertThat(rollout.changed()).isEmpty();
        assertThat(rollout.scenario.eventMessages(EventReason.MASTERNODE_LOST)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2s", "10m"})
    void aShortOutageWaivesNoCanary(String interval) {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.withRollout(
                                ObservedRollout.voters(4, interval),
                                tree -> tree.put("canary", 1).put("promotion", "Manual")));

        rollout.whileAway(List.of("gold-2", "gold-3"), Duration.ofSeconds(45), () -> rollout.upgrade(Behaviour.GOOD));

        assertThat(rollout.run(Duration.ofMinutes(5)).changed()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 4"})
    void votersThatCannotRunGetTheChangeFirstAndTheOthersOnlyIfTheQuorumStaysLost(boolean isCured, int changed) {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.withRollout(
                                ObservedRollout.voters(4, "10m"),
                                tree -> tree.put("canary", 1).put("promotion", "Manual")));
        String stable = rollout.scenario.revision();
        List.of("gold-2", "gold-3")
                .forEach(name -> rollout.network.crashOn(name, revision -> !isCured || revision.equals(stable)));

        assertThat(rollout.upgrade(Behaviour.GOOD).run(Duration.ofSeconds(55)).changed()).isEmpty();
        assertThat(rollout.run(Duration.ofMinutes(2)).changed()).containsExactly("gold-2", "gold-3");
        assertThat(rollout.run(Duration.ofSeconds(20)).mostChanged()).isEqualTo(changed);
    }

    private static TimeNetworkSpec pausingOnFailure() {
        return Networks.withRollout(FOUR, rollout -> rollout.put("onFailure", "Pause"));
    }
}

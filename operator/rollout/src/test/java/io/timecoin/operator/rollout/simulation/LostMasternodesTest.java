package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter that does not run the change goes away during a rollout. */
class LostMasternodesTest {
    private static final String NEW = "time-node:1.1.0";
    private static final String LOST = "silver-0";
    private static final TimeNetworkSpec FOUR =
            Networks.edit(
                    Networks.spec(Networks.FOUR), tree -> tree.withObject("/rollout").put("progressDeadline", "1m"));
    private static final TimeNetworkSpec SEVEN =
            Networks.edit(FOUR, tree -> tree.withObject("/masternodes/0").put("replicas", 4));

    @Test
    void theOthersAreUpgradedAndItGoesLast() {
        Scenario scenario = loseHostInFirstWave(SEVEN, Behaviour.GOOD);

        scenario.run(Duration.ofMinutes(4));

        assertThat(scenario.eventMessages(EventReason.MASTERNODE_LOST)).singleElement().asString().contains(LOST);
        assertThat(scenario.rollout().lostMasternodes()).containsExactly(LOST);
        assertThat(scenario.eventMessages(EventReason.WAVE_STARTED))
                .filteredOn(wave -> wave.contains(LOST + " to " + NEW))
                .containsExactly(scenario.eventMessages(EventReason.WAVE_STARTED).getLast());
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getReason()).isEqualTo("MasternodesDown");
        scenario.network.breakHost(LOST, false);
        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void withoutASpareVoterTheRolloutWaitsAndNamesIt() {
        Scenario scenario = Scenario.running(FOUR).upgrade(NEW, Behaviour.GOOD);
        scenario.runUntil(
                Duration.ofMinutes(1),
                status -> scenario.network.starts("free-0") == 2 && scenario.network.isLive("free-0"));
        scenario.network.breakHost(LOST, true);

        scenario.run(Duration.ofMinutes(4));

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.UPGRADING);
        assertThat(scenario.rollout().waitingFor()).contains(LOST + " (down)", "bring them back");
        assertThat(scenario.network.revisionOf(LOST)).isEqualTo(Revision.of(FOUR).id());
        scenario.network.breakHost(LOST, false);
        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.rollout().excused()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASHES", "CANNOT_HANDSHAKE"})
    void aBadImageStillFailsAndTheRollbackDoesNotWaitForIt(Behaviour image) {
        Scenario scenario =
                loseHostInFirstWave(Networks.edit(SEVEN, tree -> tree.withObject("/rollout").put("canary", 1)), image);

        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failedMasternodes()).containsExactly("free-0");
        assertThat(scenario.network.starts(LOST)).isOne();
    }

    @Test
    void aCrashIsNotExcused() {
        Scenario scenario = Scenario.running(SEVEN).comparingTemplates();
        scenario.edit(tree -> tree.withObject("/masternodes/0/labels").put("team", "pay")).runUntilWave(1);

        scenario.network.node(LOST).behaviour = Behaviour.CRASHES;
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).contains(LOST + " is in a crash loop");
        assertThat(scenario.eventMessages(EventReason.MASTERNODE_LOST)).isEmpty();
    }

    @Test
    void oneThatGoesAwayAfterItsPartnerInTheWaveHasRestartedIsNotBlamed() {
        Scenario scenario = Scenario.running(SEVEN).upgrade(NEW, Behaviour.GOOD);
        scenario.operator.poolsWithoutObject.add("bronze");
        scenario.runUntilWave(1);
        assertThat(scenario.rollout().upgrading()).containsExactly("free-0", "bronze-0");
        assertThat(scenario.network.starts("bronze-0")).isOne();

        scenario.network.breakHost("bronze-0", true);

        assertWaitsFor("bronze-0", scenario);
    }

    @Test
    void oneWhoseHostDiesBeforeItRunsItsNewRevisionIsNotBlamed() {
        Scenario scenario = Scenario.running(SEVEN).upgrade(NEW, Behaviour.GOOD);
        scenario.network.need("bronze-0", true);
        scenario.runUntilWave(1);
        assertThat(scenario.network.revisionOf("bronze-0")).isEqualTo(Revision.of(SEVEN).id());

        scenario.network.breakHost("bronze-0", true);

        assertWaitsFor("bronze-0", scenario);
    }

    private static void assertWaitsFor(String lost, Scenario scenario) {
        scenario.run(Duration.ofMinutes(2));
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).isEmpty();
        assertThat(scenario.rollout().lostMasternodes()).containsExactly(lost);
        assertThat(scenario.rollout().waitingFor()).startsWith("masternodes down: ").contains(lost);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneThatASupersededWaveRestartsIsNotLostAndStaysGated(boolean byAnEdit) {
        Scenario scenario = Scenario.running(FOUR);
        scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Passed()));
        scenario.network.node("free-0").isPod = true;
        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.runUntil(Duration.ofMinutes(1), _ -> scenario.network.starts("free-0") == 2);
        scenario.network.node("free-0").upAt = scenario.network.now().plusSeconds(10);

        if (byAnEdit) {
            scenario.upgrade(NEW, Behaviour.GOOD);
        } else {
            scenario.network.wantRestart("gold-0");
        }
        scenario.run(Duration.ofSeconds(5));

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_SUPERSEDED)).hasSize(1);
        assertThat(scenario.rollout().upgrading()).containsExactly("free-0");
        assertThat(scenario.rollout().excused()).isEmpty();
        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.eventMessages(EventReason.MASTERNODE_LOST)).isEmpty();
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void oneThatTheStableRevisionKeepsDownGetsTheChangeNext() {
        Scenario scenario = Scenario.running(FOUR).upgrade(NEW, Behaviour.GOOD);
        scenario.runUntil(
                Duration.ofMinutes(1),
                _ -> scenario.network.starts("free-0") == 2 && scenario.network.isLive("free-0"));

        scenario.network.node(LOST).imageMissing = true;
        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.MASTERNODE_LOST)).hasSize(1);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void noFurtherRestartExcusesAVoterThatAnEarlierOneBroke() {
        Scenario scenario =
                Scenario.running(Networks.edit(SEVEN, tree -> tree.withObject("/rollout").put("maxUnavailable", 1)));
        scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Passed()));
        scenario.network.define(Revision.of(SEVEN), Behaviour.CRASHES);
        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.runUntil(RolloutStep.FAILED);

        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.tick();
        scenario.runUntilWave(1);
        assertThat(scenario.rollout().upgrading()).contains("free-0");
        assertThat(scenario.rollout().excused()).isEmpty();
        scenario.run(Duration.ofMinutes(4));

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).hasSize(2);

        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.tick();
        scenario.runUntilWave(1);
        assertThat(scenario.rollout().upgrading()).contains("free-0", "bronze-0");
        assertThat(scenario.rollout().excused()).isEmpty();
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void aLostQuorumStillFails() {
        Scenario scenario = loseHostInFirstWave(SEVEN, Behaviour.GOOD);
        List.of("gold-0", "gold-1").forEach(name -> scenario.network.breakHost(name, true));

        scenario.run(Duration.ofMinutes(2));

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).singleElement().asString().contains("quorum");
    }

    private static Scenario loseHostInFirstWave(TimeNetworkSpec spec, Behaviour image) {
        Scenario scenario = Scenario.running(spec).upgrade(NEW, image);
        scenario.runUntilWave(1);
        assertThat(scenario.rollout().upgrading()).doesNotContain(LOST);
        scenario.network.breakHost(LOST, true);
        return scenario;
    }
}

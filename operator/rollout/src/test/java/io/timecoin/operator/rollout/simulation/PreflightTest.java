package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of the image and the settings before the first wave. */
class PreflightTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String NEW = "time-node:1.1.0";
    private static final PreflightResult REFUSED = new PreflightResult.Failed("p2p.encryption: no such value");
    private static final PreflightResult NO_HOST = new PreflightResult.Delayed("Insufficient cpu");
    private static final PreflightResult DENIED = new PreflightResult.Pulling(Optional.of("access denied"), false);
    private static final PreflightResult PULLING = new PreflightResult.Pulling(Optional.empty(), false);

    @Test
    void aRefusedSettingEndsTheRolloutAtOnceWithNoRestart() {
        Scenario scenario = checkedBy(Optional.of(REFUSED));

        Duration took = mistype(scenario).runUntil(RolloutStep.ROLLED_BACK);

        assertThat(took).isEqualTo(Duration.ofSeconds(2));
        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
        assertThat(FailureTest.condition(scenario, "Stalled").getMessage())
                .startsWith(
                        "the change of masternodes[free].env.TIME_P2P_ENCRYPTION failed: preflight: pool free: p2p.encryption: no such value");
    }

    @Test
    void onlyChangedPoolsAreChecked() {
        Scenario scenario = checkedBy(Optional.of(new PreflightResult.Passed()));

        mistype(scenario).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_PASSED))
                .containsExactly("time-node:1.0.0 accepts the settings of free");
    }

    @Test
    void aCheckWithoutAVerdictIsSkippedWithAWarning() {
        Scenario scenario = checkedBy(Optional.of(new PreflightResult.Skipped("exceeded quota")));

        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_SKIPPED))
                .singleElement()
                .asString()
                .contains("exceeded quota");
    }

    @Test
    void aCheckThatNeverEndsDelaysTheWavesUntilItsTimeout() {
        Scenario scenario = checkedBy(Optional.empty());

        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(110));
        assertThat(scenario.network.starts("free-0")).isEqualTo(1);

        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_SKIPPED))
                .singleElement()
                .asString()
                .contains("no result within 2m");
    }

    @Test
    void aCheckThatGetsItsHostLateStillRefusesTheChange() {
        Scenario scenario = checkedBy(Optional.of(NO_HOST));

        mistype(scenario).run(Duration.ofSeconds(110));
        scenario.operator.runPreflights(_ -> Optional.of(REFUSED));
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
    }

    @Test
    void aCheckThatNeverGetsAHostIsSkippedWithTheSchedulersReason() {
        Scenario scenario = checkedBy(Optional.of(NO_HOST));

        mistype(scenario).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_SKIPPED))
                .singleElement()
                .asString()
                .endsWith("pool free: no result within 2m0s: Insufficient cpu");
    }

    @Test
    void aFailingPullIsShownAndRetriedUntilTheDeadlineAndStopsNoMasternode() {
        Scenario scenario = checkedBy(Optional.of(DENIED));

        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(590));
        assertThat(scenario.rollout().waitingFor()).endsWith("the pull of time-node:1.1.0 failed: access denied");

        scenario.run(Duration.ofSeconds(20));
        assertFailedWithoutRestart(scenario, "failed: access denied; gave up after 10m0s");
    }

    @Test
    void aHangingPullFailsAtTheDeadline() {
        Scenario scenario = checkedBy(Optional.of(PULLING));

        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(610));

        assertFailedWithoutRestart(scenario, "the pull of time-node:1.1.0 has not finished");
    }

    @Test
    void aPodWithoutANetworkIsNotBlamedOnThePull() {
        Optional<PreflightResult> noNetwork =
                Optional.of(new PreflightResult.Pulling(Optional.empty(), false, Optional.of("no free address")));
        Scenario scenario = checkedBy(noNetwork);
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(70));

        runWith(scenario, Optional.of(PULLING), Duration.ofMinutes(1));
        assertThat(scenario.rollout().waitingFor()).endsWith("has not finished");

        runWith(scenario, noNetwork, Duration.ofMinutes(8));
        assertFailedWithoutRestart(scenario, "the container of time-node:1.1.0 was not created: no free address");
    }

    @Test
    void theErrorOfAPullOutlastsFurtherAttemptsAndALostCheck() {
        Scenario scenario = checkedBy(Optional.of(DENIED));
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(70));

        runWith(scenario, Optional.of(PULLING), Duration.ofMinutes(3));
        runWith(scenario, Optional.empty(), Duration.ofMinutes(3));
        runWith(scenario, Optional.of(NO_HOST), Duration.ofMinutes(3));

        assertFailedWithoutRestart(scenario, "access denied");
    }

    @Test
    void aPoolThatPassesOrIsSkippedDoesNotEndThePullOfAnother() {
        Scenario scenario = checkedBy(Optional.empty());
        Map<String, PreflightResult> others =
                Map.of("gold", new PreflightResult.Passed(), "silver", new PreflightResult.Skipped("exceeded quota"));
        scenario.operator.runPreflights(pool -> Optional.of(others.getOrDefault(pool, DENIED)));

        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(610));

        assertFailedWithoutRestart(scenario, "access denied");
    }

    @Test
    void theCheckAfterASlowPullGetsItsOwnTime() {
        Scenario scenario = checkedBy(Optional.of(DENIED));
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofMinutes(9));

        runWith(scenario, Optional.of(new PreflightResult.Running()), Duration.ofSeconds(110));
        scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Passed()));
        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_PASSED)).hasSize(1);
    }

    @Test
    void aCheckThatHangsAfterItsPullIsSkipped() {
        Scenario scenario = checkedBy(Optional.of(PULLING));
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(10));

        runWith(scenario, Optional.of(new PreflightResult.Running()), Duration.ofSeconds(130));

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_SKIPPED))
                .singleElement()
                .asString()
                .contains("no result within 2m");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPauseSpendsNeitherTheTimeOfAPullNorThatOfACheck(boolean isPulling) {
        Scenario scenario = checkedBy(Optional.of(isPulling ? DENIED : NO_HOST));
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(10));

        scenario.edit(tree -> tree.withObject("/rollout").put("paused", true)).run(Duration.ofMinutes(11));
        scenario.edit(tree -> tree.withObject("/rollout").put("paused", false)).run(Duration.ofMinutes(1));

        assertThat(scenario.rollout().preflight()).extracting(PreflightStatus::step).isEqualTo(PreflightStep.RUNNING);
    }

    @Test
    void aLongerDeadlineDoesNotEndACheckEarly() {
        Scenario scenario = checkedBy(Optional.of(NO_HOST));
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(10));

        scenario.edit(tree -> tree.withObject("/rollout").put("progressDeadline", "1h")).run(Duration.ofMinutes(1));

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_SKIPPED)).isEmpty();
    }

    @Test
    void aFailingPullOfAnImageThatTheHostsHaveIsSkipped() {
        Scenario scenario = checkedBy(Optional.of(DENIED));

        mistype(scenario).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_SKIPPED))
                .singleElement()
                .asString()
                .endsWith("pool free: access denied");
    }

    @Test
    void anUnchangedImageThatIsPulledAtEveryStartMustBePulled() {
        Scenario scenario = checkedBy(Optional.of(new PreflightResult.Pulling(Optional.of("access denied"), true)));

        mistype(scenario).run(Duration.ofSeconds(610));

        assertFailedWithoutRestart(scenario, "access denied");
    }

    @Test
    void anUnchangedImageMustBePulledWithOtherCredentials() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.operator.runPreflights(_ -> Optional.of(DENIED));

        scenario.edit(tree -> tree.withArray("/imagePullSecrets").addObject().put("name", "other"))
                .run(Duration.ofSeconds(610));

        assertFailedWithoutRestart(scenario, "access denied");
    }

    @Test
    void aDeadVoterIsRemovedWhileAPullFails() {
        Scenario scenario = Scenario.admitting(ScalingTest.admitting("Free")).comparingTemplates();
        scenario.operator.runPreflights(_ -> Optional.of(DENIED));
        scenario.network.breakHost("free-0", true);
        scenario.run(Duration.ofSeconds(5));

        scenario.scale(3, 0).upgrade(NEW, Behaviour.GOOD).run(Duration.ofMinutes(1));

        assertThat(scenario.operator.actions()).anyMatch(Action.Remove.class::isInstance);
    }

    @Test
    void aRefusedEditLeavesTheCanaryOfAHeldRolloutRunning() {
        Scenario scenario = Scenario.running(CanaryHoldTest.holding(FOUR, "0s", "Manual")).comparingTemplates();
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(30));
        scenario.operator.runPreflights(_ -> Optional.of(REFUSED));

        mistype(scenario).runUntil(RolloutStep.PAUSED);

        assertThat(scenario.network.starts("free-0")).isEqualTo(2);
    }

    @Test
    void hibernationEndsARunningCheckWhichStartsAgainAfterwards() {
        Scenario scenario = checkedBy(Optional.empty());
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(10));

        scenario.edit(tree -> tree.put("hibernated", true)).run(Duration.ofMinutes(5));
        assertThat(scenario.rollout().preflight()).isNull();

        scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Passed()));
        scenario.edit(tree -> tree.put("hibernated", false)).runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.eventMessages(EventReason.PREFLIGHT_PASSED)).hasSize(1);
    }

    @Test
    void aHaltedChainHasNoPreflight() {
        Scenario scenario = checkedBy(Optional.of(REFUSED));
        scenario.network.names().forEach(scenario.network::stop);
        scenario.run(Duration.ofMinutes(1));

        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().preflight()).isNull();
    }

    @Test
    void aReturnToAnEarlierImageHasNoPreflight() {
        Scenario scenario = checkedBy(Optional.of(new PreflightResult.Passed()));
        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        scenario.upgrade(FOUR.image(), Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().preflight()).isNull();
    }

    @Test
    void aRequestedRestartIsCheckedFirstAndANewOneRetries() {
        Scenario scenario = checkedBy(Optional.of(REFUSED));
        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.runUntil(RolloutStep.FAILED);
        scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Passed()));
        scenario.run(Duration.ofMinutes(1));
        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);

        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 2);
    }

    @Test
    void aRestartThatIsRequestedDuringTheWavesIsCheckedToo() {
        Scenario scenario = checkedBy(Optional.of(new PreflightResult.Passed()));
        scenario.upgrade(NEW, Behaviour.GOOD).runUntilWave(1);
        scenario.operator.runPreflights(_ -> Optional.of(REFUSED));

        scenario.network.wantRestart("gold-0");
        scenario.run(Duration.ofMinutes(2));

        assertThat(scenario.rollout().failure()).contains("preflight");
        assertThat(scenario.network.starts("gold-0")).isOne();
    }

    @Test
    void aRestartDoesNotBringAnAbortedChangeBack() {
        Scenario scenario = checkedBy(Optional.of(new PreflightResult.Passed()));
        scenario.upgrade(NEW, Behaviour.GOOD).runUntilWave(1);
        scenario.annotate(AbortAnnotation.ANNOTATION, scenario.rollout().revision()).runUntil(RolloutStep.ROLLED_BACK);

        scenario.network.wantRestart("gold-0");
        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);
    }

    private static Scenario checkedBy(Optional<PreflightResult> result) {
        Scenario scenario = Scenario.running(FOUR).comparingTemplates();
        scenario.operator.runPreflights(_ -> result);
        return scenario;
    }

    private static void runWith(Scenario scenario, Optional<PreflightResult> result, Duration time) {
        scenario.operator.runPreflights(_ -> result);
        scenario.run(time);
    }

    private static void assertFailedWithoutRestart(Scenario scenario, String error) {
        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(scenario.rollout().failure()).startsWith("preflight: ").contains(error);
        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
    }

    private static Scenario mistype(Scenario scenario) {
        return scenario.edit(tree ->
                tree.withArray("/masternodes/3/env")
                        .addObject()
                        .put("name", "TIME_P2P_ENCRYPTION")
                        .put("value", "require"));
    }
}

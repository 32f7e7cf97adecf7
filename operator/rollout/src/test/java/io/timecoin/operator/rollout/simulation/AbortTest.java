package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.RulesStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.PauseText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The annotation that aborts a rollout. */
class AbortTest {
    private static final TimeNetworkSpec HOLDING = CanaryHoldTest.holding(Networks.spec(Networks.FOUR), "0s", "Manual");
    private static final String STABLE = Revision.of(HOLDING).id();

    @ParameterizedTest
    @CsvSource({"Rollback, false", "Pause, false", "Rollback, true"})
    void aHeldChangeOfSettingsReturnsToTheStableRevision(String onFailure, boolean paused) {
        Scenario scenario = heldSetting();
        scenario.edit(tree -> tree.withObject("/rollout").put("onFailure", onFailure).put("paused", paused)).tick();

        abort(scenario).tick();
        scenario.annotate(Map.of()).runUntil(RolloutStep.ROLLED_BACK);
        scenario.run(Duration.ofSeconds(20));

        assertThat(scenario.network.names()).allMatch(name -> scenario.network.revisionOf(name).equals(STABLE));
        assertThat(scenario.network.starts("gold-0")).isEqualTo(1);
        assertThat(FailureTest.condition(scenario, "Stalled").getMessage())
                .isEqualTo(
                        "the change of masternodes[free].env.TIME_LOG_LEVEL was aborted on request;"
                                + " the spec still holds the change: correct or revert it"
                                + (paused ? "; " + PauseText.NOTICE : ""));
    }

    @Test
    void aRolloutThatAFailurePausedCanBeAborted() {
        Scenario scenario =
                Scenario.running(Networks.withRollout(HOLDING, rollout -> rollout.put("onFailure", "Pause")));
        scenario.upgrade("time-node:1.1.0", Behaviour.CRASHES).runUntil(RolloutStep.PAUSED);

        abort(scenario).runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.network.revisionOf("free-0")).isEqualTo(STABLE);
        assertThat(scenario.rollout().failure()).contains("aborted", "crash loop");
    }

    @Test
    void anAnnotationThatStaysDoesNotAbortTheSameRevisionAgain() {
        Scenario scenario = heldSetting();
        TimeNetworkSpec change = scenario.spec();
        abort(scenario).runUntil(RolloutStep.ROLLED_BACK);
        scenario.apply(HOLDING, Behaviour.GOOD).run(Duration.ofSeconds(5));

        scenario.apply(change, Behaviour.GOOD).run(Duration.ofSeconds(30));

        assertThat(Promotions.hold(scenario.rollout())).isPresent();
        abort(scenario).runUntil(RolloutStep.ROLLED_BACK);
    }

    @Test
    void revertingTheSpecDoesNotInterruptTheAbort() {
        Scenario scenario = heldSetting();

        abort(scenario)
                .apply(HOLDING, Behaviour.GOOD)
                .runUntil(Duration.ofMinutes(1), ConditionType.ROLLOUT_COMPLETE::isTrueIn);

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(scenario.network.revisionOf("free-0")).isEqualTo(STABLE);
    }

    @Test
    void aFirstStartCannotBeAborted() {
        Scenario scenario = Scenario.fresh(HOLDING);
        scenario.tick();

        abort(scenario).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.ABORT_REFUSED))
                .singleElement()
                .asString()
                .contains("no stable revision");
    }

    @Test
    void aStableImageThatLacksTheRulesInForceIsRefused() {
        TimeNetworkStatus held = heldSetting().status();
        ChainStatus chain = Objects.requireNonNull(held.chain());
        TimeNetworkStatus later =
                held.toBuilder()
                        .history(List.of(held.history().getFirst().withRules(2)))
                        .chain(chain.withMasternodes(4, 0, List.of(), new RulesStatus(3, null, List.of(), List.of())))
                        .build();

        assertThat(AbortAnnotation.refusal(held)).isEmpty();
        assertThat(AbortAnnotation.refusal(later)).get().asString().contains("knows rule sets up to 2");
    }

    @ParameterizedTest
    @CsvSource({AbortAnnotation.ANNOTATION + ", ABORT_REFUSED", Promotions.ANNOTATION + ", PROMOTION_IGNORED"})
    void aValueThatNamesAnotherRevisionIsReportedOnce(String annotation, EventReason event) {
        Scenario scenario = heldSetting();

        scenario.annotate(annotation, "true").run(Duration.ofSeconds(10));

        assertThat(Promotions.hold(scenario.rollout())).isPresent();
        assertThat(scenario.eventMessages(event))
                .singleElement()
                .asString()
                .contains("true is ignored", scenario.rollout().revision());
    }

    private static Scenario heldSetting() {
        Scenario scenario = Scenario.running(HOLDING).comparingTemplates();
        scenario.edit(tree ->
                tree.withArray("/masternodes/3/env").addObject().put("name", "TIME_LOG_LEVEL").put("value", "debug"));
        scenario.runUntil(Duration.ofMinutes(1), _ -> Promotions.hold(scenario.rollout()).isPresent());
        return scenario;
    }

    private static Scenario abort(Scenario scenario) {
        return scenario.annotate(AbortAnnotation.ANNOTATION, AbortAnnotation.valueFor(scenario.rollout()));
    }
}

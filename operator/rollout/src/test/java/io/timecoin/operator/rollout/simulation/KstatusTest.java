package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.Kstatus;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The status that Flux computes: a network is Current only while it runs its spec. */
class KstatusTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);

    @Test
    void aNewNetworkIsReconcilingUntilItRuns() {
        Scenario scenario = Scenario.fresh(FOUR);

        assertThat(summariesUntil(scenario, RolloutStep.COMPLETE)).containsExactly("Reconciling InProgress");
        assertThat(summary(scenario.status())).isEmpty();
    }

    @Test
    void aRolloutIsReconcilingUntilItsFinalGateHasPassed() {
        Scenario scenario = Scenario.running(FOUR).upgrade("time-node:2.0.0", Behaviour.GOOD);

        assertThat(summariesUntil(scenario, RolloutStep.COMPLETE)).containsExactly("Reconciling InProgress");
        assertThat(summary(scenario.status())).isEmpty();
    }

    @Test
    void aRolloutThatIsPausedDuringAWaveIsReconcilingAndNotDegraded() {
        Scenario scenario = Scenario.running(FOUR).upgrade("time-node:2.0.0", Behaviour.GOOD);
        scenario.runUntilWave(2);

        scenario.apply(Networks.withRollout(scenario.spec(), rollout -> rollout.put("paused", true)), Behaviour.GOOD);
        scenario.run(Duration.ofMinutes(1));

        assertThat(summary(scenario.status())).isEqualTo("Reconciling Paused");
        assertThat(ConditionType.ROLLOUT_COMPLETE.findIn(scenario.status()).orElseThrow().getMessage())
                .endsWith(
                        ": the rollout is paused; to resume it, run timenet resume, or set spec.rollout.paused to false");
        assertThat(UnhealthyConditions.of(scenario.status()))
                .extracting(Condition::getType, Condition::getReason)
                .contains(tuple("RolloutComplete", "Paused"))
                .noneMatch(one -> one.toList().contains("Degraded"));
    }

    @Test
    void aNetworkThatWasRolledBackIsStalledUntilItsSpecIsReverted() {
        Scenario scenario = Scenario.running(FOUR).upgrade("time-node:2.0.0", Behaviour.CRASHES);
        scenario.runUntil(RolloutStep.ROLLED_BACK);
        scenario.run(Duration.ofMinutes(1));

        assertThat(summary(scenario.status())).isEqualTo("Stalled RolledBack");
        assertThat(UnhealthyConditions.of(scenario.status()))
                .extracting(Condition::getType)
                .containsExactly("RolloutComplete");

        scenario.apply(FOUR, Behaviour.GOOD).run(Duration.ofSeconds(5));
        assertThat(summary(scenario.status())).isEmpty();
    }

    @Test
    void aFailedChangeIsSettledOnceItHasLeftTheMasternodes() {
        ObservedRollout rollout = new ObservedRollout(ObservedRollout.early(ObservedRollout.voters(4, "10m"), false));
        Scenario scenario = rollout.upgrade(Behaviour.CRASHES).untilChanged(1).scenario;
        assertThat(ConditionType.SETTLED.isTrueIn(scenario.status())).isFalse();

        rollout.until(() -> ConditionType.SETTLED.isTrueIn(scenario.status()));

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.FINAL_GATE_OF_ROLLBACK);
        assertThat(rollout.changed()).isEmpty();
        assertThat(summary(scenario.status())).isEqualTo("Stalled RolledBack");
        assertThat(ConditionType.SETTLED.findIn(scenario.status()).orElseThrow().getObservedGeneration()).isEqualTo(1);
    }

    @Test
    void aGoodChangeIsSettledWhenItCompletes() {
        Scenario scenario = Scenario.running(FOUR).upgrade("time-node:2.0.0", Behaviour.GOOD);
        scenario.tick();

        scenario.runUntil(Duration.ofMinutes(10), ConditionType.SETTLED::isTrueIn);

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(summary(scenario.status())).isEmpty();
    }

    @Test
    void oneMasternodeDownIsToleratedAndAHaltedChainIsStalled() {
        Scenario scenario = Scenario.running(FOUR);

        scenario.network.breakHost("gold-0", true);
        assertThat(summary(scenario.run(Duration.ofMinutes(1)).status())).isEmpty();

        scenario.network.breakHost("silver-0", true);
        assertThat(summary(scenario.run(Duration.ofMinutes(1)).status())).isEqualTo("Stalled QuorumLost");
    }

    @Test
    void addingTheSummaryTwiceChangesNothing() {
        Scenario scenario = Scenario.fresh(FOUR).run(Duration.ofSeconds(3));
        TimeNetworkStatus status = scenario.status();

        assertThat(Kstatus.addTo(status, status, scenario.network.now())).isEqualTo(status);
    }

    /** Every summary reported before the rollout reached this step. */
    private static Set<String> summariesUntil(Scenario scenario, RolloutStep step) {
        Set<String> said = new TreeSet<>();
        scenario.tick();
        scenario.runUntil(
                Duration.ofMinutes(10),
                status -> {
                    boolean ended = scenario.rollout().step() == step;
                    if (!ended) {
                        said.add(summary(status));
                    }
                    return ended;
                });
        return said;
    }

    private static String summary(TimeNetworkStatus status) {
        return status.conditions().stream()
                .filter(one -> Set.of("Reconciling", "Stalled").contains(one.getType()))
                .filter(one -> one.getStatus().equals("True"))
                .map(one -> one.getType() + " " + one.getReason())
                .collect(Collectors.joining(", "));
    }
}

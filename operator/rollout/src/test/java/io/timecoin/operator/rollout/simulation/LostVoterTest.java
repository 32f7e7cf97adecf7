package io.timecoin.operator.rollout.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.RegistrationState;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A closed chain whose spec declares a voter lost, after its key is gone. */
class LostVoterTest {
    private static final String LOST = "gold-2";

    private final Scenario scenario =
            Scenario.running(
                    Networks.edit(Networks.gold(4), spec -> spec.withObject("/chain").put("admission", "Closed")));

    @BeforeEach
    void loseAVoter() {
        scenario.network.breakHost(LOST, true);
        scenario.edit(spec -> {
            spec.withArray("/recovery/lost").add(LOST);
            spec.withObject("/masternodes/0").put("replicas", 3);
        });
        scenario.run(Duration.ofSeconds(30));
    }

    @Test
    void theStatusNamesItAsOwnAndToleratesNoFurtherLoss() {
        Observation observed = scenario.network.observe();
        Map<String, String> ids = new HashMap<>(observed.registrations().nodeIds());
        ids.remove(LOST);
        Observation withoutKey =
                new Observation(
                        observed.masternodes().stream().filter(one -> !one.name().equals(LOST)).toList(),
                        new RegistrationState(ids, Map.of()),
                        observed.at());

        TimeNetworkStatus status =
                Rollout.decide(scenario.resource(), withoutKey, scenario.status(), observed.at()).status();

        assertThat(ConditionType.FAULT_TOLERANT.findIn(status))
                .get()
                .extracting(Condition::getStatus, Condition::getMessage)
                .containsExactly(
                        "False",
                        "absent but still seated: gold-2; a block needs 3 of 4 voters, so the chain tolerates no further loss");
        assertThat(ConditionType.READY.findIn(status).orElseThrow().getMessage()).endsWith("gold-2 (lost)");
        assertThat(ConditionType.DEGRADED.findIn(status).orElseThrow().getMessage()).contains(LOST);
        assertThat(requireNonNull(status.chain()).masternodes()).hasSize(4).allMatch(ChainMemberStatus::here);
    }

    @Test
    void aRolloutThatCannotGoOnIsStalledUntilTheStrategyIsAllAtOnce() {
        scenario.upgrade("time-node:1.1.0", Behaviour.GOOD);

        scenario.runUntil(Duration.ofHours(1), ConditionType.STALLED::isTrueIn);
        assertThat(FailureTest.condition(scenario, "Stalled").getMessage()).contains(LOST, "AllAtOnce");
        assertThat(scenario.network.missedSlots()).isZero();

        scenario.edit(spec -> spec.withObject("/rollout").put("strategy", "AllAtOnce"));
        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(requireNonNull(scenario.status().stable()).image()).isEqualTo("time-node:1.1.0");
    }

    @Test
    void theNetworkIsNotReadyOnceItsOtherVotersAreDown() {
        List.of("gold-0", "gold-1", "gold-3").forEach(name -> scenario.network.breakHost(name, true));

        scenario.run(Duration.ofSeconds(30));

        assertThat(FailureTest.condition(scenario, "Ready").getStatus()).isEqualTo("False");
    }
}

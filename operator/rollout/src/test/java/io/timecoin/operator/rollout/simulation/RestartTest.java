package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.forecast.StoredObservation;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which masternodes restart. */
class RestartTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);

    @Test
    void restartRequestForAllRunsInWavesAndMissesNoSlot() {
        Scenario scenario = Scenario.running(FOUR);
        List<Integer> before = starts(scenario);
        long missed = scenario.network.missedSlots();

        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.run(Duration.ofMinutes(2));

        assertThat(starts(scenario)).isEqualTo(before.stream().map(count -> count + 1).toList());
        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(scenario.rollout().wave()).isEqualTo(4);
        assertThat(scenario.network.missedSlots()).isEqualTo(missed);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void restartRequestForOneRestartsOnlyThatOne() {
        Scenario scenario = Scenario.running(FOUR);
        int gold = scenario.network.starts("gold-0");
        int free = scenario.network.starts("free-0");

        scenario.network.wantRestart("gold-0");
        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.network.starts("gold-0")).isEqualTo(gold + 1);
        assertThat(scenario.network.starts("free-0")).isEqualTo(free);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_STARTED).getLast())
                .isEqualTo("time-node:1.0.0 rolls out to 1 masternode in 1 wave");
    }

    @Test
    void aChangeOfOnePoolRestartsThatPoolAlone() {
        Scenario scenario = Scenario.running(FOUR);
        TimeNetworkSpec next =
                Networks.edit(FOUR, tree -> tree.withObject("/masternodes/0/resources/limits").put("memory", "1Gi"));
        Set<String> both = Set.of(Revision.of(FOUR).id(), Revision.of(next).id());
        List.of("bronze", "silver", "free").forEach(pool -> scenario.network.runAlike(pool, both));
        List<Integer> before = starts(scenario);

        scenario.apply(next, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(starts(scenario)).containsExactly(before.get(0) + 1, before.get(1), before.get(2), before.get(3));
        assertThat(scenario.rollout().wave()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 60})
    void removingRestartAtDuringOrAfterItsRolloutRestartsNothingAsPlanned(int seconds) {
        Scenario scenario = Scenario.running(FOUR).comparingTemplates();
        scenario.edit(tree -> tree.withObject("/rollout").put("restartAt", "monday")).run(Duration.ofSeconds(seconds));
        List<Integer> before = starts(scenario);
        assertThat(before).contains(2);
        TimeNetwork known = scenario.resource();
        known.setStatus(scenario.status());

        scenario.apply(FOUR, Behaviour.GOOD);

        Instant now = scenario.network.now();
        Observation stored = StoredObservation.of(known, scenario.resource(), now);
        assertThat(Forecast.of(scenario.resource(), stored, scenario.status(), now, false).restarted()).isEmpty();
        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(starts(scenario)).isEqualTo(before);
    }

    private static List<Integer> starts(Scenario scenario) {
        return scenario.network.names().stream().map(scenario.network::starts).toList();
    }
}

package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.forecast.WaveList.State.CURRENT;
import static io.timecoin.operator.rollout.forecast.WaveList.State.PASSED;
import static io.timecoin.operator.rollout.forecast.WaveList.State.TO_COME;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.WaveList;
import io.timecoin.operator.rollout.forecast.WaveList.Entry;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list that a client reads from the status has the waves that the operator runs. */
class WaveListTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String NEW = "time-node:1.1.0";

    /** Far more reconciles than any of these rollouts takes. */
    private static final int MAX_RECONCILES = 1_000;

    @ParameterizedTest
    @ValueSource(ints = {4, 7, 22})
    void everyListOfARolloutHasItsRealWaves(int masternodes) {
        assertListsMatchUntil(RolloutStep.COMPLETE, upgrading(Networks.gold(masternodes)));
    }

    @Test
    @Tag("slow")
    void soHasThatOfANetworkWhoseStatusOmitsHealthyMasternodes() {
        assertListsMatchUntil(RolloutStep.COMPLETE, upgrading(Networks.gold(64)));
    }

    @Test
    void aChangeOfOnePoolListsOnlyItsMasternodes() {
        Scenario scenario = Scenario.running(FOUR).comparingTemplates();
        scenario.edit(spec -> spec.withObject("/masternodes/1/labels").put("team", "pay"));

        runUntil(scenario, rollout -> !rollout.upgrading().isEmpty());

        assertThat(list(scenario).waves()).containsExactly(wave(1, CURRENT, "silver-0"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackListsItsOwnWaves(boolean isSpecReverted) {
        Scenario scenario = upgrading(FOUR);
        runUntil(scenario, rollout -> rollout.wave() == 3 && rollout.passes() > 0);
        scenario.annotate(AbortAnnotation.ANNOTATION, AbortAnnotation.valueFor(scenario.rollout()));
        runUntil(scenario, rollout -> rollout.step() == RolloutStep.ROLLING_BACK);
        if (isSpecReverted) {
            scenario.apply(FOUR, Behaviour.GOOD);
        }

        assertThat(list(scenario).waves()).hasSize(3);
        assertListsMatchUntil(RolloutStep.ROLLED_BACK, scenario);
    }

    @Test
    void aHoldStaysAtTheLastWaveOfItsCanaries() {
        Scenario scenario =
                upgrading(Networks.withRollout(FOUR, rollout -> rollout.put("canary", 2).put("promotion", "Manual")));

        runUntil(scenario, rollout -> Promotions.hold(rollout).isPresent());

        assertThat(list(scenario).waves())
                .containsExactly(
                        wave(1, PASSED, "free-0"),
                        wave(2, CURRENT, "bronze-0"),
                        wave(3, TO_COME, "silver-0"),
                        wave(4, TO_COME, "gold-0"));
    }

    @Test
    void aPauseKeepsTheNumbersAndAChangeDuringItShowsItsOwnPlan() {
        Scenario scenario = upgrading(FOUR);
        runUntil(scenario, rollout -> rollout.wave() == 2);
        WaveList before = list(scenario);

        scenario.edit(spec -> spec.withObject("/rollout").put("paused", true)).tick();
        assertThat(list(scenario)).isEqualTo(before);

        scenario.upgrade("time-node:1.2.0", Behaviour.GOOD).tick();
        assertThat(list(scenario).isPending()).isTrue();
        assertThat(list(scenario).waves()).extracting(Entry::state).hasSize(4).containsOnly(TO_COME);
    }

    @Test
    void aWaveThatPassedUnderAnEarlierOperatorHasNoNames() {
        Scenario scenario = upgrading(FOUR);
        runUntil(scenario, rollout -> rollout.wave() == 2);

        scenario.operator.replaceRollout(scenario.rollout().toBuilder().waveList(List.of()).build());
        scenario.reconcile();

        assertThat(list(scenario).waves()).startsWith(wave(1, PASSED), wave(2, CURRENT, "bronze-0"));
    }

    /** Compares the list after each reconcile with the waves that the status names in the end. */
    private void assertListsMatchUntil(RolloutStep end, Scenario scenario) {
        Map<Integer, List<String>> real = new TreeMap<>();
        List<WaveList> lists = new ArrayList<>();
        runUntil(
                scenario,
                rollout -> {
                    if (rollout.step() == end) {
                        return true;
                    }
                    WaveList list = list(scenario);
                    if (!rollout.upgrading().isEmpty() && rollout.wave() > 0) {
                        real.put(rollout.wave(), rollout.upgrading());
                        assertThat(list.waves())
                                .allSatisfy(wave -> assertThat(wave.state()).isEqualTo(state(wave, rollout)));
                    }
                    lists.add(list);
                    return false;
                });

        assertThat(real).hasSizeGreaterThan(2);
        for (WaveList list : lists) {
            assertThat(list.waves()).extracting(Entry::number).containsExactlyElementsOf(real.keySet());
            for (Entry wave : list.waves()) {
                List<String> names = Objects.requireNonNull(real.get(wave.number()));
                assertThat(wave.masternodes()).isNotEmpty().isEqualTo(names);
            }
        }
        assertThat(list(scenario).waves()).isEmpty();
    }

    private static WaveList.State state(Entry wave, RolloutStatus rollout) {
        if (wave.number() == rollout.wave()) {
            return CURRENT;
        }
        return wave.number() < rollout.wave() ? PASSED : TO_COME;
    }

    private void runUntil(Scenario scenario, Predicate<RolloutStatus> condition) {
        for (int i = 0; i < MAX_RECONCILES; i++) {
            scenario.reconcile();
            if (condition.test(scenario.rollout())) {
                return;
            }
            scenario.network.advance(Duration.ofSeconds(1));
        }
        throw new AssertionError("not reached: " + scenario.status());
    }

    private WaveList list(Scenario scenario) {
        TimeNetwork network = scenario.resource();
        network.setStatus(scenario.status());
        return WaveList.of(network);
    }

    private static Scenario upgrading(TimeNetworkSpec spec) {
        return Scenario.running(spec).upgrade(NEW, Behaviour.GOOD);
    }

    private static Entry wave(int number, WaveList.State state, String... masternodes) {
        return new Entry(number, state, List.of(masternodes));
    }
}

package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Somebody deletes the StatefulSets of masternodes. */
class DeletedMasternodesTest {
    private static final String NEW = "time-node:1.1.0";
    private static final TimeNetworkSpec OPEN =
            Networks.edit(
                    ScalingTest.admitting("Free"),
                    tree ->
                            tree.withArray("/masternodes")
                                    .addObject()
                                    .put("name", "rpc")
                                    .put("tier", "None")
                                    .put("replicas", 1));

    /** The states of a network, each of which its status keeps. */
    enum State {
        IDLE,
        WAVE,
        HOLD,
        PAUSED,
        ROLLED_BACK,
        FAILED,
        HIBERNATED,
        HIBERNATED_IN_HOLD
    }

    static Stream<Arguments> matrix() {
        return Stream.of(State.values())
                .flatMap(state -> Stream.of(Arguments.of(state, false), Arguments.of(state, true)));
    }

    @ParameterizedTest
    @MethodSource("matrix")
    void allReturnInOneReconcileOnTheRevisionThatTheyRan(State state, boolean orphansPods) {
        Scenario scenario = in(state);
        Map<String, String> assigned = assignments(scenario);
        List<RolloutRecord> history = scenario.status().history();
        Instant began = scenario.rollout().startedAt();
        int starts = starts(scenario);

        scenario.network.names().forEach(name -> scenario.network.delete(name, orphansPods));
        scenario.tick();

        assertThat(assignments(scenario)).isEqualTo(assigned);
        boolean staysStopped = scenario.spec().hibernated();
        assertThat(starts(scenario) - starts).isEqualTo(orphansPods || staysStopped ? 0 : 5);
        scenario.run(Duration.ofSeconds(3));
        assertThat(scenario.rollout().startedAt()).isEqualTo(began);
        assertThat(scenario.status().history()).hasSameSizeAs(history);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    private static Scenario in(State state) {
        boolean holds = state == State.HOLD || state == State.HIBERNATED_IN_HOLD;
        Scenario scenario =
                Scenario.admitting(holds ? CanaryHoldTest.holding(OPEN, "0s", "Manual") : OPEN).comparingTemplates();
        switch (state) {
            case IDLE ->
                    scenario.edit(tree -> tree.withObject("/masternodes/0/labels").put("team", "pay"))
                            .runUntil(RolloutStep.COMPLETE);
            case WAVE -> scenario.upgrade(NEW, Behaviour.GOOD).runUntilWave(2);
            case HOLD, HIBERNATED_IN_HOLD -> scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(30));
            case PAUSED -> {
                scenario.upgrade(NEW, Behaviour.GOOD).runUntilWave(2);
                scenario.edit(tree -> tree.withObject("/rollout").put("paused", true));
            }
            case ROLLED_BACK -> scenario.upgrade(NEW, Behaviour.WRONG_NETWORK).runUntil(RolloutStep.ROLLED_BACK);
            case FAILED ->
                    scenario.edit(tree -> tree.withObject("/rollout").put("onFailure", "Pause"))
                            .upgrade(NEW, Behaviour.WRONG_NETWORK)
                            .runUntil(RolloutStep.PAUSED);
            case HIBERNATED -> {}
        }
        if (state == State.HIBERNATED || state == State.HIBERNATED_IN_HOLD) {
            scenario.edit(tree -> tree.put("hibernated", true));
        }
        return scenario.run(Duration.ofSeconds(2));
    }

    @Test
    void aWaveThatCreatesOneSaysThatItWasDeleted() {
        Scenario scenario = Scenario.admitting(OPEN).upgrade(NEW, Behaviour.GOOD);
        scenario.runUntil(Duration.ofMinutes(1), _ -> !scenario.rollout().upgrading().isEmpty());
        String revision = scenario.rollout().revision();

        scenario.network.delete("rpc-0", true);

        assertThat(scenario.reconcile().actions())
                .containsExactly(
                        new Action.Assign("rpc-0", revision, false, true),
                        new Action.Assign("free-0", revision, false, false));
    }

    @Test
    void oneThatIsBeingRemovedStaysAwayUnlessTheQuorumNeedsIt() {
        Scenario scenario = Scenario.admitting(OPEN);
        scenario.network.seats.stalled = true;
        scenario.scale(3, 0).tick();

        scenario.network.delete("free-0", false);
        scenario.run(Duration.ofSeconds(5));
        assertThat(assignments(scenario)).containsEntry("free-0", "");

        scenario.network.breakHost("gold-0", true);
        scenario.run(Duration.ofSeconds(5));
        assertThat(scenario.network.isLive("free-0")).isTrue();
    }

    @Test
    void aLargeNetworkReturnsAlthoughItsStatusOmitsThem() {
        Scenario scenario =
                Scenario.fresh(
                        Networks.edit(Networks.gold(61), tree -> tree.withObject("/chain").put("admission", "Free")));
        scenario.network.admitMasternodes();
        scenario.runUntil(RolloutStep.COMPLETE);
        Map<String, String> assigned = assignments(scenario);
        assertThat(scenario.status().members()).isEmpty();

        scenario.network.names().forEach(name -> scenario.network.delete(name, false));
        scenario.tick();

        assertThat(assignments(scenario)).isEqualTo(assigned);
    }

    private static Map<String, String> assignments(Scenario scenario) {
        return scenario.network.nodes().stream().collect(Collectors.toMap(node -> node.name, node -> node.assigned));
    }

    private static int starts(Scenario scenario) {
        return scenario.network.names().stream().mapToInt(scenario.network::starts).sum();
    }
}

package io.timecoin.operator.rollout.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes of tier None on a network's own chain are rolled out and scaled like masternodes, but never count towards the
 * quorum.
 */
class RpcPoolTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The index of their pool in the spec. */
    private static final int RPC_POOL = Networks.spec(Networks.FOUR).masternodes().size();

    @ParameterizedTest
    @ValueSource(strings = {"Closed", "Free"})
    void rpcNodesStartAndUpgradeWithTheMasternodesAndChangeNoQuorum(String admission) {
        Scenario scenario = running(withRpcPool(admission, 2), admission);
        assertThat(requireNonNull(scenario.status().masternodes()).ready()).isEqualTo(6);
        assertThat(requireNonNull(scenario.status().chain()).members()).isEqualTo(4);

        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).run(PATIENCE);

        assertThat(requireNonNull(scenario.status().stable()).image()).isEqualTo("time-node:1.0.1");
        assertThat(scenario.network.starts("rpc-1")).isEqualTo(2);
        assertSettled(scenario, 6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Closed", "Free"})
    void anRpcPoolIsAddedGrownAndRemovedWhateverTheChainAdmits(String admission) {
        Scenario scenario = running(ScalingTest.admitting(admission), admission);

        scenario.apply(withRpcPool(admission, 1), Behaviour.GOOD).run(PATIENCE);
        assertSettled(scenario, 5);
        scenario.scale(RPC_POOL, 3).run(PATIENCE);
        assertSettled(scenario, 7);
        scenario.apply(ScalingTest.admitting(admission), Behaviour.GOOD).run(PATIENCE);
        assertSettled(scenario, 4);
    }

    @Test
    void losingAllRpcNodesCostsNoQuorum() {
        Scenario scenario = Scenario.running(withRpcPool("Closed", 3));
        long height = scenario.network.height();

        scenario.network.names().stream().filter(name -> name.startsWith("rpc-")).forEach(scenario.network::stop);
        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.network.height()).isGreaterThan(height);
        assertThat(FailureTest.condition(scenario, "BlocksAdvancing").getStatus()).isEqualTo("True");
    }

    @ParameterizedTest
    @CsvSource({
        "2, GOOD, COMPLETE, 1",
        "3, GOOD, COMPLETE, 2",
        "12, GOOD, COMPLETE, 6",
        "2, CRASHES, ROLLED_BACK, 1",
        "3, NEVER_SYNCS, ROLLED_BACK, 2"
    })
    void halfOfTheRpcNodesKeepServingThroughAGoodOrBadRollout(
            int nodes, Behaviour image, RolloutStep end, long serving) {
        Scenario scenario = Scenario.running(withRpcPool("Closed", nodes)).everySecond();
        scenario.upgrade("time-node:1.0.1", image).tick();

        scenario.runUntil(
                Duration.ofMinutes(30),
                _ -> {
                    assertThat(ready(scenario)).isGreaterThanOrEqualTo(serving);
                    return scenario.rollout().step() == end;
                });
    }

    @Test
    void theLastReadyRpcNodeWaitsForTheUnreadyOnes() {
        Scenario scenario = Scenario.running(withRpcPool("Closed", 2));
        scenario.network.stop("rpc-0");
        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).tick();

        assertThat(scenario.rollout().upgrading()).contains("rpc-0").doesNotContain("rpc-1");
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void theLastReadyRpcNodeWaitsForOneThatWasDownAndIsSlowToReturn() {
        Scenario scenario = upgradingWithABrokenHost().run(PATIENCE);

        assertThat(scenario.network.starts("rpc-1")).isEqualTo(1);
        assertThat(scenario.rollout().waitingFor()).contains("rpc-0 to be ready");

        scenario.network.breakHost("rpc-0", false);
        scenario.runUntil(
                PATIENCE,
                _ -> {
                    assertThat(ready(scenario)).isPositive();
                    return scenario.rollout().step() == RolloutStep.COMPLETE;
                });
    }

    @Test
    void anRpcNodeThatNeverReturnsDelaysTheOthersForHalfOfTheDeadline() {
        Scenario scenario = upgradingWithABrokenHost().everySecond();

        Duration delay = scenario.runUntil(Duration.ofMinutes(6), _ -> scenario.network.starts("rpc-1") == 2);

        assertThat(delay).isGreaterThan(Duration.ofMinutes(5));
    }

    private static Scenario upgradingWithABrokenHost() {
        Scenario scenario = Scenario.running(withRpcPool("Closed", 2));
        scenario.network.breakHost("rpc-0", true);
        return scenario.upgrade("time-node:1.0.1", Behaviour.GOOD);
    }

    private static long ready(Scenario scenario) {
        return scenario.network.names().stream()
                .filter(name -> name.startsWith("rpc-") && scenario.network.observe(name).ready())
                .count();
    }

    private static void assertSettled(Scenario scenario, int nodes) {
        assertThat(scenario.status().phase()).isEqualTo(Phase.RUNNING);
        assertThat(FailureTest.condition(scenario, "Scaled").getStatus()).isEqualTo("True");
        assertThat(requireNonNull(scenario.status().masternodes()).ready()).isEqualTo(nodes);
        assertThat(scenario.network.names()).hasSize(nodes);
        assertThat(scenario.network.quorum().members()).isEqualTo(4);
        assertThat(scenario.operator.actions()).noneMatch(Action.Register.class::isInstance);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    private static Scenario running(TimeNetworkSpec spec, String admission) {
        return admission.equals("Closed") ? Scenario.running(spec) : Scenario.admitting(spec);
    }

    static TimeNetworkSpec withRpcPool(String admission, int replicas) {
        return Networks.edit(
                ScalingTest.admitting(admission),
                tree ->
                        tree.withArray("/masternodes")
                                .addObject()
                                .put("name", "rpc")
                                .put("tier", "None")
                                .put("replicas", replicas));
    }
}

package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One edit that drops a masternode and changes the others. */
class RemovalPrecedenceTest {
    private static final TimeNetworkSpec FOUR = ScalingTest.admitting("Free");
    private static final String NEW = "time-node:1.1.0";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRemovalGoesFirstAndTheDroppedVoterIsNotRestarted(boolean isDead) {
        Scenario scenario = running(FOUR, isDead);

        scenario.scale(3, 0).upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(actions(scenario))
                .startsWith("Deregister free-0")
                .containsExactlyInAnyOrder(
                        "Deregister free-0", "Remove free-0", "Assign bronze-0", "Assign silver-0", "Assign gold-0");
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void aDroppedPoolIsNotScaledUntilItIsGone() {
        Scenario scenario = running(FOUR, true);

        scenario.edit(tree -> tree.put("image", NEW).withObject("/rollout").put("paused", true));
        scenario.edit(tree -> tree.withArray("/masternodes").remove(3)).tick();

        assertThat(FailureTest.condition(scenario, "Scaled").getMessage())
                .isEqualTo(
                        "pool free has 1 masternode, the spec asks for 0; waiting for the pause to end: run timenet resume, or set spec.rollout.paused to false");
    }

    /** Five voters need four, so beside a dead voter the quorum would depend on the replacement's unproven change. */
    @ParameterizedTest
    @CsvSource({
        "false, Assign spare-0; Register spare-0; Deregister free-0; Remove free-0",
        "true, Assign spare-0; Deregister free-0; Remove free-0; Register spare-0"
    })
    void aReplacementInANewPoolIsTheCanaryAndJoinsFirstIfTheQuorumDoesNotNeedIt(boolean isDead, String order) {
        Scenario scenario = running(CanaryHoldTest.holding(FOUR, "0s", "Manual"), isDead);

        replaceFree(scenario, Behaviour.GOOD).run(Duration.ofMinutes(2));

        assertThat(actions(scenario)).containsExactly(order.split("; "));
        assertThat(scenario.rollout().upgrading()).containsExactly("spare-0");
        scenario.annotate(Promotions.ANNOTATION, scenario.rollout().revision()).runUntil(RolloutStep.COMPLETE);
    }

    @ParameterizedTest
    @CsvSource({
        "CRASHES, version: spare-0 is in a crash loop",
        "CANNOT_HANDSHAKE, handshakes: spare-0 has completed none"
    })
    void aBadReplacementFailsTheRolloutAndTheLiveVoterStays(Behaviour behaviour, String failure) {
        Scenario scenario =
                running(Networks.withRollout(FOUR, rollout -> rollout.put("progressDeadline", "30s")), false);

        replaceFree(scenario, behaviour).runUntil(RolloutStep.ROLLED_BACK);
        scenario.run(Duration.ofSeconds(20));

        assertThat(scenario.rollout().failure()).startsWith(failure);
        assertThat(actions(scenario)).containsExactly("Assign spare-0");
        assertThat(FailureTest.condition(scenario, "Scaled").getReason()).isEqualTo("RevisionMissing");
    }

    @Test
    void aPoolOfSeveralIsNotReplacedWithoutAPromotion() {
        Scenario scenario = running(CanaryHoldTest.holding(FOUR, "0s", "Manual"), false);

        scenario.edit(tree -> tree.withObject("/masternodes/3").put("name", "spare").put("replicas", 2))
                .run(Duration.ofMinutes(1));

        assertThat(actions(scenario)).containsExactly("Assign spare-0", "Register spare-0");
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getReason()).isEqualTo("AwaitingPromotion");
    }

    @Test
    void aReplacementThatHasStartedJoinsAlthoughTheRemovalIsWithdrawn() {
        Scenario scenario = running(CanaryHoldTest.holding(FOUR, "1s", "Automatic"), false).scale(3, 0);
        scenario.edit(tree ->
                tree.put("image", NEW)
                        .withArray("/masternodes")
                        .addObject()
                        .put("name", "spare")
                        .put("tier", "Free")
                        .put("replicas", 1));
        scenario.runUntil(Duration.ofMinutes(1), _ -> scenario.network.starts("spare-0") == 1);

        scenario.scale(3, 1).runUntil(RolloutStep.COMPLETE);

        assertThat(actions(scenario)).startsWith("Assign spare-0", "Register spare-0").contains("Assign free-0");
    }

    @Test
    void whileTheChainKeepsADroppedVoterItsSeatCountsAsDown() {
        Scenario scenario =
                running(
                        Networks.edit(
                                FOUR,
                                tree -> {
                                    tree.withObject("/masternodes/0").put("replicas", 3);
                                    tree.withObject("/rollout").put("progressDeadline", "30s");
                                }),
                        false);
        scenario.network.seats.byMotion = true;
        scenario.network.seats.stalled = true;

        scenario.scale(3, 0).upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(30));
        assertThat(actions(scenario)).containsExactly("Deregister free-0");
        scenario.run(Duration.ofMinutes(2));

        assertThat(scenario.eventMessages(EventReason.WAVE_STARTED).getLast())
                .as("six voters, in waves of one")
                .startsWith("wave 5 of 5: gold-2 to");
        assertThat(scenario.rollout().waitingFor()).startsWith("the removal of free-0");
        scenario.network.seats.stalled = false;
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void aVoterThatCannotLeaveIsUpgradedWithTheOthers() {
        Scenario scenario = running(ScalingTest.admitting("Closed"), false);

        scenario.scale(3, 0).upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(actions(scenario)).hasSize(4).contains("Assign free-0");
    }

    private static Scenario replaceFree(Scenario scenario, Behaviour behaviour) {
        return scenario.apply(
                Networks.edit(
                        scenario.spec(),
                        tree -> tree.put("image", NEW).withObject("/masternodes/3").put("name", "spare")),
                behaviour);
    }

    private static Scenario running(TimeNetworkSpec spec, boolean isFreeDead) {
        Scenario scenario = Scenario.admitting(spec).comparingTemplates();
        scenario.network.breakHost("free-0", isFreeDead);
        Instant checked = scenario.network.now().plusSeconds(10);
        scenario.operator.runPreflights(_ ->
                scenario.network.now().isAfter(checked) ? Optional.of(new PreflightResult.Passed()) : Optional.empty());
        scenario.run(Duration.ofSeconds(5)).operator.actions().clear();
        return scenario;
    }

    private static List<String> actions(Scenario scenario) {
        return scenario.operator.actions().stream()
                .filter(action -> !(action instanceof Action.FinalizeUpgrade || action instanceof Action.DeleteStuck))
                .map(action -> action.getClass().getSimpleName() + " " + action.masternode())
                .distinct()
                .toList();
    }
}

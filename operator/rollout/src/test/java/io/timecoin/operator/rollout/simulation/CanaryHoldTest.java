package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.GateStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rollouts that hold at their canaries. */
class CanaryHoldTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String OLD = FOUR.image();
    private static final String NEW = "time-node:1.1.0";

    @Test
    void aManualHoldOutlastsTheDeadlineAndEndsByPromotion() {
        Scenario scenario = held(holding(FOUR, "1m", "Manual"));
        assertThat(reason(scenario)).isEqualTo("Soaking");

        scenario.run(Duration.ofMinutes(5));

        assertThat(reason(scenario)).isEqualTo("AwaitingPromotion");
        assertThat(upgraded(scenario)).containsExactly("free-0");
        assertThat(scenario.rollout().gates())
                .extracting(GateStatus::name)
                .hasSize(GateName.values().length)
                .contains("blocks");
        assertThat(FailureTest.condition(scenario, "Reconciling").getReason()).isEqualTo("AwaitingPromotion");

        promote(scenario).runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_HELD)).hasSize(1);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void aSoakEndsByItselfAndAPauseDoesNotCount() {
        Scenario scenario = held(holding(FOUR, "3m", "Automatic"));

        pause(scenario, true).run(Duration.ofMinutes(4));
        pause(scenario, false).run(Duration.ofMinutes(2));
        assertThat(upgraded(scenario)).hasSize(1);

        assertThat(scenario.everySecond().runUntil(RolloutStep.COMPLETE)).isGreaterThan(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASHES", "NEVER_SIGNS", "HANGS"})
    void aCanaryThatDegradesDuringTheHoldIsRolledBack(Behaviour later) {
        Scenario scenario = held(holding(FOUR, "0s", "Manual"));
        scenario.run(Duration.ofMinutes(3));

        scenario.network.define(Revision.of(scenario.spec()), later);
        scenario.network.start("free-0");

        scenario.runUntil(RolloutStep.ROLLED_BACK);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_HELD)).hasSize(1);
        assertThat(scenario.network.starts("gold-0")).isEqualTo(1);
    }

    @Test
    void aHaltDuringTheHoldNeverPromotes() {
        Scenario scenario = held(holding(FOUR, "30s", "Automatic"));

        List.of("gold-0", "silver-0").forEach(name -> scenario.network.breakHost(name, true));
        promote(scenario).run(Duration.ofMinutes(3));

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_PROMOTED)).isEmpty();
        assertThat(upgraded(scenario)).doesNotContain("bronze-0");
    }

    @Test
    void anOldPromotionDoesNotReleaseTheSameRevisionAgain() {
        Scenario scenario = held(holding(FOUR, "0s", "Manual"));
        promote(scenario).runUntil(RolloutStep.COMPLETE);
        scenario.upgrade(OLD, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_HELD)).as("going back does not hold").hasSize(1);

        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofMinutes(2));

        assertThat(reason(scenario)).isEqualTo("AwaitingPromotion");
        promote(scenario).runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void revertingTheSpecEndsTheHoldWithoutAnother() {
        Scenario scenario = held(holding(FOUR, "0s", "Manual"));

        scenario.upgrade(OLD, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_HELD)).hasSize(1);
    }

    @Test
    void anEditOfAnotherPoolKeepsTheCanary() {
        Scenario scenario = held(holding(FOUR, "0s", "Manual")).comparingTemplates();

        scenario.edit(tree -> tree.withObject("/masternodes/0/labels").put("ticket", "1")).run(Duration.ofSeconds(30));

        assertThat(reason(scenario)).isEqualTo("AwaitingPromotion");
        assertThat(scenario.rollout().upgrading()).containsExactly("free-0");
        assertThat(scenario.network.names())
                .filteredOn(name -> scenario.network.starts(name) > 1)
                .containsExactly("free-0");
    }

    @Test
    void anEarlierImageDoesNotCarryAnotherChangePastTheCanary() {
        Scenario scenario = held(holding(FOUR, "0s", "Manual"));
        promote(scenario).runUntil(RolloutStep.COMPLETE);

        scenario.edit(tree -> tree.put("image", OLD).withObject("/masternodes/0/labels").put("ticket", "1"))
                .run(Duration.ofMinutes(1));

        assertThat(upgraded(scenario)).containsExactly("free-0");
    }

    @Test
    void aRolloutOnAHaltedChainDoesNotHold() {
        Scenario scenario = Scenario.running(holding(FOUR, "1h", "Manual"));
        scenario.network.names().forEach(scenario.network::stop);
        scenario.run(Duration.ofMinutes(1));

        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_HELD)).isEmpty();
    }

    @Test
    void theCanariesIncludeAVoterBesideAnRpcNode() {
        Scenario scenario = held(holding(RpcPoolTest.withRpcPool("Closed", 3), "0s", "Manual"));

        assertThat(upgraded(scenario)).containsExactlyInAnyOrder("free-0", "rpc-0");
    }

    @Test
    void anRpcNodeIsTheCanaryIfTheOnlyChangedVoterIsDown() {
        Scenario scenario =
                Scenario.running(holding(RpcPoolTest.withRpcPool("Closed", 2), "0s", "Manual")).comparingTemplates();
        scenario.network.breakHost("gold-0", true);
        scenario.run(Duration.ofSeconds(5));

        scenario.edit(tree ->
                List.of(0, 4).forEach(pool -> tree.withObject("/masternodes/" + pool + "/labels").put("ticket", "1")));
        scenario.run(Duration.ofSeconds(30));

        assertThat(upgraded(scenario)).containsExactly("rpc-0");
        assertThat(reason(scenario)).isEqualTo("AwaitingPromotion");
    }

    @Test
    void canariesThatTakeTwoWavesIncludeOneRpcNode() {
        TimeNetworkSpec spec = holding(RpcPoolTest.withRpcPool("Closed", 2), "0s", "Manual");

        Scenario scenario = held(Networks.withRollout(spec, rollout -> rollout.put("canary", 2)));

        assertThat(upgraded(scenario)).containsExactlyInAnyOrder("free-0", "bronze-0", "rpc-0");
    }

    @Test
    void anRpcNodeThatGoesAheadWhileVotersDoNotAnswerIsTheOnlyOneAmongTheCanaries() {
        Scenario scenario = Scenario.running(holding(RpcPoolTest.withRpcPool("Closed", 2), "0s", "Manual"));
        List<String> silent = List.of("gold-0", "silver-0");
        silent.forEach(name -> scenario.network.hide(name, true));
        scenario.upgrade(NEW, Behaviour.GOOD).tick();
        assertThat(scenario.rollout().upgrading()).containsExactly("rpc-0");

        silent.forEach(name -> scenario.network.hide(name, false));
        scenario.runUntil(Duration.ofMinutes(2), _ -> Promotions.hold(scenario.rollout()).isPresent());

        assertThat(upgraded(scenario)).containsExactlyInAnyOrder("free-0", "rpc-0");
    }

    @Test
    void anRpcNodeThatIsStillRestartingCountsAsTheOneAmongTheCanaries() {
        TimeNetworkSpec spec = holding(RpcPoolTest.withRpcPool("Closed", 3), "0s", "Manual");
        Scenario scenario = Scenario.running(Networks.withRollout(spec, rollout -> rollout.put("canary", 2)));
        scenario.network.breakHost("rpc-0", true);
        // Keeps its old Pod, as one that is still terminating does.
        scenario.network.need("rpc-0", true);

        scenario.upgrade(NEW, Behaviour.GOOD)
                .runUntil(Duration.ofMinutes(2), _ -> Promotions.hold(scenario.rollout()).isPresent());

        assertThat(upgraded(scenario)).contains("free-0", "bronze-0").doesNotContain("rpc-1", "rpc-2");
    }

    @Test
    void thePlanNamesTheHoldAndCountsTheSoak() {
        Scenario scenario = Scenario.running(holding(FOUR, "1h", "Manual")).upgrade(NEW, Behaviour.GOOD);

        ChangePlan plan =
                Forecast.of(
                        scenario.resource(),
                        scenario.network.observe(),
                        scenario.status(),
                        scenario.network.now(),
                        false);

        assertThat(plan.held()).singleElement().asString().contains("timenet promote");
        assertThat(plan.estimate().orElseThrow().time()).isGreaterThan(Duration.ofHours(1));
    }

    static TimeNetworkSpec holding(TimeNetworkSpec spec, String soak, String promotion) {
        return Networks.withRollout(
                spec,
                rollout ->
                        rollout.put("canary", 1)
                                .put("soak", soak)
                                .put("promotion", promotion)
                                .put("progressDeadline", "2m"));
    }

    private static Scenario held(TimeNetworkSpec spec) {
        Scenario scenario = Scenario.running(spec).upgrade(NEW, Behaviour.GOOD);
        scenario.runUntil(Duration.ofMinutes(2), _ -> Promotions.hold(scenario.rollout()).isPresent());
        return scenario;
    }

    private static Scenario promote(Scenario scenario) {
        return scenario.annotate(Promotions.ANNOTATION, Promotions.valueFor(scenario.rollout()));
    }

    private static Scenario pause(Scenario scenario, boolean paused) {
        return scenario.apply(
                Networks.withRollout(scenario.spec(), rollout -> rollout.put("paused", paused)), Behaviour.GOOD);
    }

    private static String reason(Scenario scenario) {
        return FailureTest.condition(scenario, "RolloutComplete").getReason();
    }

    private static List<String> upgraded(Scenario scenario) {
        String revision = Revision.of(scenario.spec()).id();
        return scenario.network.names().stream()
                .filter(name -> scenario.network.revisionOf(name).equals(revision))
                .toList();
    }
}

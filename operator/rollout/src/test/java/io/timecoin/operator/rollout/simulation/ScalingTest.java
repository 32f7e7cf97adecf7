package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Masternodes join and leave when {@code replicas} changes. */
class ScalingTest {
    private static final TimeNetworkSpec FOUR = admitting("Free");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void fourBecomeSixOneAfterTheOtherEachAFullNodeFirst() {
        Scenario scenario = Scenario.admitting(FOUR);
        long missed = scenario.network.missedSlots();

        scenario.scale(0, 3).runUntil(PATIENCE, _ -> members(scenario) == 6);
        scenario.run(Duration.ofSeconds(5));

        assertThat(changes(scenario))
                .containsExactly("Assign gold-1", "Register gold-1", "Assign gold-2", "Register gold-2");
        assertThat(scenario.eventMessages(EventReason.MASTERNODE_JOINED))
                .containsExactly(
                        "gold-1 is registered; quorum: 5 of 5 masternodes live, needs 4",
                        "gold-2 is registered; quorum: 6 of 6 masternodes live, needs 4");
        assertThat(FailureTest.condition(scenario, "Scaled").getStatus()).isEqualTo("True");
        assertThat(scenario.status().scaling()).isNull();
        assertThat(scenario.network.missedSlots()).isEqualTo(missed);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void sixBecomeFourAgainDeregisteredBeforeTheyStop() {
        Scenario scenario = Scenario.admitting(FOUR);
        scenario.scale(0, 3).runUntil(PATIENCE, _ -> members(scenario) == 6);
        int before = changes(scenario).size();

        scenario.scale(0, 1).runUntil(PATIENCE, _ -> scenario.network.names().size() == 4);
        scenario.run(Duration.ofSeconds(5));

        assertThat(changes(scenario).subList(before, changes(scenario).size()))
                .containsExactly("Deregister gold-2", "Remove gold-2", "Deregister gold-1", "Remove gold-1");
        assertThat(members(scenario)).isEqualTo(4);
        assertThat(FailureTest.condition(scenario, "Scaled").getStatus()).isEqualTo("True");
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void neverBelowThree() {
        Scenario scenario = Scenario.admitting(FOUR);

        scenario.scale(0, 0).scale(1, 0).scale(2, 0).confirm(1).run(Duration.ofMinutes(5));

        assertThat(members(scenario)).isEqualTo(3);
        assertThat(scenario.network.names()).hasSize(3);
        assertThat(FailureTest.condition(scenario, "Scaled").getMessage())
                .isEqualTo(
                        "pool gold has 1 masternode, the spec asks for 0, pool silver has 1 masternode, the spec asks for 0; a chain needs 3 voters, so add or endorse another first");
    }

    @Test
    void poolsMissingFromTheSpecStayUntilConfirmed() {
        Scenario scenario = Scenario.admitting(FOUR);
        scenario.scale(0, 3).runUntil(PATIENCE, _ -> members(scenario) == 6);

        scenario.scale(1, 0).scale(2, 0).scale(3, 0).run(Duration.ofMinutes(1));

        assertThat(members(scenario)).isEqualTo(6);
        assertThat(FailureTest.condition(scenario, "Scaled").getReason()).isEqualTo("Unconfirmed");
        assertThat(scenario.eventMessages(EventReason.UNCONFIRMED))
                .containsExactly(
                        "the spec removes silver-0, bronze-0, free-0, 3 of 6 masternodes: none is removed until you confirm this with the annotation time-coin.io/confirmed-masternodes: \"3\"");

        scenario.confirm(4).run(Duration.ofMinutes(1));
        assertThat(members(scenario)).isEqualTo(6);

        scenario.confirm(3).runUntil(PATIENCE, _ -> scenario.network.names().size() == 3);
        scenario.run(Duration.ofSeconds(10));
        assertThat(FailureTest.condition(scenario, "Scaled").getStatus()).isEqualTo("True");
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void imageChangeRollsOutBeforeScaling() {
        Scenario scenario = Scenario.admitting(FOUR);

        scenario.scale(0, 2).upgrade("time-node:1.0.1", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(changes(scenario)).isEmpty();

        scenario.runUntil(PATIENCE, _ -> members(scenario) == 5);

        assertThat(scenario.operator.violations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rewardAddress", "collateralAddress"})
    void aMistypedAddressBlocksOnlyItsPoolUntilThatIsAddedAgain(String field) {
        String address = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";
        String mistyped = address.replace("8Dwm", "8Dwn");
        Scenario scenario = Scenario.admitting(FOUR).comparingTemplates();

        scenario.edit(addPool(field, mistyped)).run(Duration.ofSeconds(30));

        assertThat(FailureTest.condition(scenario, "Stalled").getReason()).isEqualTo("InvalidAddress");
        assertThat(scenario.eventMessages(EventReason.INVALID_ADDRESS))
                .singleElement()
                .asString()
                .startsWith("pool mine cannot be registered: " + field + ": " + mistyped)
                .endsWith("remove the pool from the spec, and then add it with the right address");

        scenario.scale(1, 2).runUntil(PATIENCE, _ -> members(scenario) == 5);
        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(changes(scenario)).noneMatch(change -> change.endsWith("mine-0"));
        assertThat(FailureTest.condition(scenario, "Scaled").getReason()).isEqualTo("InvalidAddress");

        scenario.edit(spec -> spec.withArray("/masternodes").remove(0)).run(Duration.ofSeconds(30));
        scenario.edit(addPool(field, address)).runUntil(PATIENCE, _ -> members(scenario) == 6);

        assertThat(scenario.operator.violations()).isEmpty();
    }

    /** Adds it as the first pool, so that its masternode is the first to join. */
    private static Consumer<ObjectNode> addPool(String field, String address) {
        return spec ->
                spec.withArray("/masternodes")
                        .insertObject(0)
                        .put("name", "mine")
                        .put("tier", "Bronze")
                        .put(field, address);
    }

    @Test
    void missingCollateralIsReportedAndScalingContinuesOnceFunded() {
        Scenario scenario = Scenario.admitting(FOUR);
        scenario.network.obstruct("gold-1", "100,000 TIME of collateral for gold-1");

        scenario.scale(0, 2).run(Duration.ofSeconds(30));

        assertThat(FailureTest.condition(scenario, "Scaled").getReason()).isEqualTo("CollateralMissing");
        assertThat(scenario.eventMessages(EventReason.COLLATERAL_MISSING))
                .containsExactly("gold-1 joins: waiting for 100,000 TIME of collateral for gold-1");

        scenario.network.obstruct("gold-1", "");
        scenario.runUntil(PATIENCE, _ -> members(scenario) == 5);

        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void masternodeDroppedBeforeItJoinedIsRemoved() {
        Scenario scenario = Scenario.admitting(FOUR);
        scenario.network.define(Revision.of(FOUR), Behaviour.NEVER_SYNCS);
        scenario.scale(0, 2).run(Duration.ofSeconds(10));
        assertThat(changes(scenario)).containsExactly("Assign gold-1");

        scenario.scale(0, 1).run(Duration.ofSeconds(10));

        assertThat(changes(scenario)).containsExactly("Assign gold-1", "Remove gold-1");
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void aJoinerThatNeverFollowsTheChainNeverCounts() {
        Scenario scenario = Scenario.admitting(FOUR);
        scenario.network.define(Revision.of(FOUR), Behaviour.NEVER_SYNCS);

        scenario.scale(0, 2).run(Duration.ofMinutes(5));

        assertThat(members(scenario)).isEqualTo(4);
        assertThat(FailureTest.condition(scenario, "Ready").getStatus()).isEqualTo("True");
        assertThat(FailureTest.condition(scenario, "Scaled").getMessage())
                .startsWith("gold-1 joins: waiting for gold-1 to follow the chain: height 0 of ");
    }

    @Test
    void closedNetworkDoesNotScaleAndReportsTheRemedy() {
        Scenario scenario = Scenario.admitting(admitting("Closed"));

        scenario.scale(0, 2).scale(1, 0).run(Duration.ofSeconds(30));

        assertThat(changes(scenario)).isEmpty();
        assertThat(FailureTest.condition(scenario, "Scaled").getReason()).isEqualTo("AdmissionClosed");
        assertThat(FailureTest.condition(scenario, "Scaled").getMessage())
                .contains("pool gold has 1 masternode, the spec asks for 2")
                .contains("spec.chain.admission is Closed")
                .contains("revert replicas");
    }

    @Test
    void withCollateralAdmissionFreeMasternodesCanLeaveButNotJoin() {
        Scenario scenario = Scenario.admitting(admitting("Collateral"));

        scenario.scale(3, 2).run(Duration.ofSeconds(30));
        assertThat(changes(scenario)).isEmpty();
        assertThat(FailureTest.condition(scenario, "Scaled").getReason()).isEqualTo("AdmissionClosed");

        scenario.scale(3, 0).runUntil(PATIENCE, _ -> members(scenario) == 3);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    static TimeNetworkSpec admitting(String admission) {
        return Networks.edit(
                Networks.spec(Networks.FOUR), tree -> tree.withObject("/chain").put("admission", admission));
    }

    private static int members(Scenario scenario) {
        return scenario.network.quorum().members();
    }

    /** The distinct assignments of new masternodes and membership requests. */
    private static List<String> changes(Scenario scenario) {
        return scenario.operator.actions().stream().flatMap(ScalingTest::words).distinct().toList();
    }

    private static Stream<String> words(Action action) {
        return switch (action) {
            case Action.Assign(String name, _, _, _) when name.matches("gold-[1-9]") -> Stream.of("Assign " + name);
            case Action.Register(String name) -> Stream.of("Register " + name);
            case Action.Deregister(String name) -> Stream.of("Deregister " + name);
            case Action.Remove(String name) -> Stream.of("Remove " + name);
            case Action.Assign _,
                    Action.Recreate _,
                    Action.DeleteStuck _,
                    Action.FinalizeUpgrade _,
                    Action.RequestBlock _,
                    Action.Terminate _ ->
                    Stream.of();
        };
    }
}

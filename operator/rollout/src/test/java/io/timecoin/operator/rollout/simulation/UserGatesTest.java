package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The gates that look at a network as its users do: real payments, and the methods that clients call. */
class UserGatesTest {
    private final Scenario scenario = Scenario.running(Networks.spec(Networks.FOUR)).comparingTemplates();
    private final FakeNetwork network = scenario.network;

    @Test
    void rollsBackAReleaseThatVotesForNoPaymentAtItsFirstVoter() {
        network.payments.areSent = true;
        upgradeTo("time-node:2", Defect.IGNORES_PAYMENTS);
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).startsWith("payments: ").contains("votes for no real payment");
        assertThat(restarted()).hasSize(1);
    }

    @Test
    void paymentsCostAGoodUpgradeNoTime() {
        Scenario idle = Scenario.running(scenario.spec());
        network.payments.areSent = true;

        assertThat(scenario.upgrade("time-node:2", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE))
                .isEqualTo(idle.upgrade("time-node:2", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE));
    }

    @Test
    void aMuteVoterFailsNoChangeUnderLoad() {
        network.payments.areSent = true;
        scenario.upgrade("time-node:2", Behaviour.GOOD).runUntilWave(1);
        network.abstain(scenario.rollout().upgrading().getFirst(), 20);
        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).isEmpty();
    }

    @Test
    void failsOncePaymentsBeginThatTooManyUpgradedVotersIgnore() {
        upgradeTo("time-node:2", Defect.IGNORES_PAYMENTS);
        scenario.runUntilWave(2);
        scenario.run(Duration.ofSeconds(3));
        network.node(scenario.rollout().upgrading().getFirst()).lateVotes = 30;
        network.payments.areSent = true;
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).startsWith("payments: ").contains("leaves valid payments pending");
    }

    @Test
    void reportsPaymentsThatStayPendingAndLetsTheCureThrough() {
        network.nodes().forEach(node -> node.ignoresPayments = true);
        network.payments.areSent = true;
        scenario.run(Duration.ofSeconds(20));
        assertThat(ConditionType.PAYMENTS_FINAL.isTrueIn(scenario.status())).isTrue();

        scenario.run(Duration.ofSeconds(20));
        assertThat(ConditionType.PAYMENTS_FINAL.isTrueIn(scenario.status())).isFalse();
        assertThat(ConditionType.PAYMENTS_FINAL.findIn(scenario.status()).orElseThrow().getMessage())
                .contains("gold-0 leaves valid payments pending");

        scenario.upgrade("time-node:2", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);
        assertThat(ConditionType.PAYMENTS_FINAL.isTrueIn(scenario.status())).isTrue();
    }

    @Test
    void rollsBackAReleaseThatLocksClientsOutAtItsFirstVoter() {
        upgradeTo("time-node:2", Defect.REFUSES_CLIENTS);
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).matches("clients: .* no longer serves sendrawtransaction to clients");
        assertThat(restarted()).hasSize(1);
    }

    @Test
    void asksForNoMethodThatWasNotServedBefore() {
        network.nodes().forEach(node -> node.refusesClients = true);
        upgradeTo("time-node:2", Defect.REFUSES_CLIENTS);
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void theSpecMayWithdrawMethods() {
        scenario.edit(tree ->
                tree.withArray("/masternodes/0/env")
                        .addObject()
                        .put("name", "TIME_RPC_METHODS")
                        .put("value", "getblockcount"));
        network.define(Revision.of(scenario.spec()), "gold", Defect.REFUSES_CLIENTS);
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void remembersWhatAPoolServedWhenAnotherEditSupersedesTheChange() {
        scenario.upgrade("time-node:2", Behaviour.GOOD).runUntilWave(1);
        String first = scenario.rollout().upgrading().getFirst();
        scenario.upgrade("time-node:3", Behaviour.GOOD);
        network.define(Revision.of(scenario.spec()), network.node(first).pool, Defect.REFUSES_CLIENTS);
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).startsWith("clients: " + first);
    }

    @Test
    void failsAReleaseThatRefusesTheTokenWhichTheOthersAccept() {
        String bad = scenario.upgrade("time-node:2", Behaviour.GOOD).revision();
        scenario.operator.userChecks.refusesToken = node -> node.running.equals(bad);
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).endsWith("refuses the client token");
    }

    @Test
    void aTokenInRotationNeitherPassesNorFailsAWave() {
        scenario.upgrade("time-node:2", Behaviour.GOOD).runUntilWave(1);
        scenario.operator.userChecks.refusesToken = _ -> true;
        scenario.run(Duration.ofMinutes(15));
        assertThat(scenario.rollout().wave()).isOne();
        assertThat(scenario.rollout().waitingFor()).startsWith("clients: no client token works");

        scenario.operator.userChecks.refusesToken = _ -> false;
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void aLoadOfClientsOnEveryMasternodeOnlyDelaysAChange() {
        scenario.upgrade("time-node:2", Behaviour.GOOD).runUntilWave(1);
        scenario.operator.userChecks.isBusy = _ -> true;
        scenario.run(Duration.ofMinutes(15));
        scenario.operator.userChecks.isBusy = _ -> false;

        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void aPoolThatWasTooBusyBeforeItsRestartMustServeWhatTheOthersDid() {
        String stable = scenario.revision();
        scenario.operator.userChecks.isBusy = node -> node.pool.equals("free") && node.running.equals(stable);
        upgradeTo("time-node:2", Defect.REFUSES_CLIENTS);
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(restarted()).containsExactly("free-0");
    }

    private void upgradeTo(String image, Defect defect) {
        scenario.upgrade(image, Behaviour.GOOD);
        network.define(Revision.of(scenario.spec()), defect);
    }

    private List<String> restarted() {
        return network.names().stream().filter(name -> network.starts(name) > 1).toList();
    }
}

package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.FinalityMessage.GetLockReports;
import io.timecoin.node.wire.FinalityMessage.LockReports;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.scenario.MembershipScenarios;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportRequestsTest {
    private final Simulation simulation = new Simulation(1, List.of((_, effect) -> count(effect)));
    private final VirtualNetwork network =
            simulation.network(4, AdmissionRule.FREE, RuleSet.THIRD, SimulatedRegistrar.allocations());
    private int reports;

    @Test
    void aVoterGetsTwoLockReportsASecondAndAnUnknownPeerNone() {
        VirtualNode unknownPeer = network.add(network.keys().signer("stranger"));
        network.startAll();
        network.run(Duration.ofSeconds(4));
        Spender spender = new Spender(network, simulation.random(), false);
        SimulatedRegistrar registrar = new SimulatedRegistrar(network, simulation.random(), spender);
        VirtualNode newcomer = MembershipScenarios.join(simulation, network, registrar, "masternode 4");
        network.run(Duration.ofSeconds(10));

        assertThat(answersToFiftyRequestsOf(unknownPeer)).isZero();
        assertThat(answersToFiftyRequestsOf(newcomer)).isEqualTo(2);
        assertThat(answersToFiftyRequestsOf(newcomer)).isEqualTo(2);
    }

    private int answersToFiftyRequestsOf(VirtualNode asker) {
        reports = 0;
        ConnectionId connection = network.links().connection(asker, network.node(0)).orElseThrow();
        for (int i = 0; i < 50; i++) {
            network.links().send(asker, connection, new GetLockReports(0));
        }
        network.run(Duration.ofSeconds(2));
        return reports;
    }

    private void count(NodeEffect effect) {
        if (effect instanceof NodeAction.Send(_, LockReports _)) {
            reports++;
        }
    }
}

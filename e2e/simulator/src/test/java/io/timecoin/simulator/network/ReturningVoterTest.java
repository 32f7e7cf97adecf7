package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.recovery.RecoveryPlan;
import io.timecoin.simulator.actor.OpenChain;
import io.timecoin.simulator.actor.SurvivorGroup;
import io.timecoin.simulator.check.Simulation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A key that returns with an empty disk has signed nothing in the set that seats it, which may need every voter. */
class ReturningVoterTest {
    private final Simulation simulation = new Simulation(1, List.of());

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostVoterWithANewDiskApprovesInTheSetThatSeatsIt(boolean restartsAsStandby) {
        OpenChain chain = OpenChain.running(simulation, 4);
        VirtualNetwork network = chain.network();
        chain.runBlocks(3);
        VirtualNode returning = network.node(2);
        returning.crash();
        returning.exemptFromLiveness();
        network.remove(network.node(3));
        RecoveryPlan plan = new SurvivorGroup(simulation, network, network.up()).recover();
        chain.runBlocks(20);

        simulation.loseDisk(returning);
        SurvivorGroup.accept(returning, plan);
        network.start(returning);
        chain.registrar().register(returning);
        chain.await(() -> chain.isStandby(returning) && returning.height() == network.height(), "it is a standby");
        if (restartsAsStandby) {
            network.restart(returning);
        }
        chain.seat(returning);
        chain.runBlocks(1);

        assertThat(returning.status().payments().reason()).isEqualTo("approves payments");
        chain.requireLiveness("with the returned voter");
    }
}

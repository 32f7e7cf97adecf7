package io.timecoin.simulator.scenario;

import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Defines scenarios in which a node returns after missing many blocks or losing its data. */
final class ResyncScenarios {
    private ResyncScenarios() {}

    static void returnAfter(Simulation simulation, int blocksMissed) {
        VirtualNetwork network = BootstrapScenarios.withHistory(simulation, blocksMissed);

        VirtualNode late = network.node(3);
        network.start(late);
        network.awaitSchedule(
                Duration.ofSeconds(5), "a node that missed " + blocksMissed + " blocks is back");
    }

    /**
     * A node that lost its disk must not contradict its earlier votes. Half of the network is down, so that the height
     * at which it voted is still undecided when it returns.
     */
    static void lostDisk(Simulation simulation) {
        for (int i = 0; i < 4; i++) {
            VirtualNetwork network = OutageScenarios.running(simulation, 4);
            VirtualNode victim = network.node(simulation.random().nextInt(4));
            network.nodes().stream()
                    .filter(node -> node != victim)
                    .limit(2)
                    .forEach(VirtualNode::crash);
            network.run(Duration.ofMillis(simulation.random().nextInt(8_000)));
            victim.crash();
            simulation.loseDisk(victim);
            List<VirtualNode> down = new ArrayList<>(network.down());
            Collections.shuffle(down, simulation.random());
            for (VirtualNode node : down) {
                network.run(Duration.ofMillis(simulation.random().nextInt(1_500)));
                network.start(node);
            }
            network.awaitSchedule(Duration.ofSeconds(20), "all are on schedule");
            network.await(
                    Duration.ofSeconds(20),
                    () -> victim.disk().record().isPresent(),
                    victim + " signs again");
        }
    }

    /** A reset keeps the signing state, so the node signs nothing at lower heights, even when it runs alone. */
    static void resetBlocks(Simulation simulation) {
        VirtualNetwork network = OutageScenarios.running(simulation, 4);
        network.run(Duration.ofSeconds(simulation.random().nextInt(20)));
        network.crashAll();
        VirtualNode victim = network.node(simulation.random().nextInt(4));
        Optional<ConsensusRecord> signed = victim.disk().record();
        simulation.resetBlocks(victim);

        network.start(victim);
        network.run(Duration.ofSeconds(30));
        simulation.require(
                victim.disk().record().equals(signed), victim + " loses its signing state");

        network.startAll();
        network.awaitSchedule(Duration.ofSeconds(20), "all are on schedule");
        network.run(Duration.ofSeconds(4));
        simulation.require(!victim.disk().record().equals(signed), victim + " does not sign again");
    }
}

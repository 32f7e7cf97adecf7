package io.timecoin.simulator.scenario;

import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.ChainGenerator;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;

/** Defines scenarios in which fewer than a third of the masternodes are Byzantine. */
final class ByzantineScenarios {
    private static final int ABSENCE_HEIGHTS = 300;

    private ByzantineScenarios() {}

    static void leaderEquivocates(Simulation simulation) {
        VirtualNetwork network = simulation.network(4);
        simulation.corrupt(network, network.node(simulation.random().nextInt(4)));
        network.startAll();
        network.run(Duration.ofSeconds(60));
        network.awaitSchedule(Duration.ofSeconds(5), "the chain is on schedule despite an equivocating leader");
    }

    static void byzantineSyncPeer(Simulation simulation) {
        VirtualNetwork network = simulation.network(4);
        network.run(VirtualNetwork.BLOCK_INTERVAL.multipliedBy(ABSENCE_HEIGHTS));
        ChainGenerator.write(network, network.nodes().subList(0, 3), network.due());
        simulation.corrupt(network, network.node(0));
        network.nodes().subList(0, 3).forEach(network::start);
        network.run(Duration.ofSeconds(3));
        network.start(network.node(3));
        network.awaitSchedule(Duration.ofSeconds(30), "a node fetches blocks though a peer lies");
    }

    static void duplicateKey(Simulation simulation) {
        VirtualNetwork network = OutageScenarios.running(simulation, 4);
        VirtualNode first = network.node(simulation.random().nextInt(4));
        VirtualNode second = network.add(first.signer());
        simulation.allowDoubleSigning(first);
        simulation.allowDoubleSigning(second);
        network.start(second);
        network.run(Duration.ofSeconds(60));
        for (VirtualNode node : network.nodes()) {
            if (node != first && node != second) {
                simulation.require(node.height() >= network.due() - 1, "a second process holds up " + node);
            }
        }
        second.crash();
        network.awaitSchedule(Duration.ofSeconds(10), "all are on schedule without the second process");
    }
}

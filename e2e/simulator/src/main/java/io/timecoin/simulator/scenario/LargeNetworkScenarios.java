package io.timecoin.simulator.scenario;

import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;

/** Defines scenarios with many masternodes. */
public final class LargeNetworkScenarios {
    private static final int HUNDRED = 100;

    private LargeNetworkScenarios() {}

    /** A full mesh of a hundred masternodes decides a block in every slot. */
    static void hundredMasternodes(Simulation simulation) {
        VirtualNetwork network = simulation.network(HUNDRED);
        network.startAll();
        network.run(VirtualNetwork.BLOCK_INTERVAL.multipliedBy(3));
        for (VirtualNode node : network.nodes()) {
            simulation.require(node.height() >= network.due() - 1, node + " is late");
            simulation.require(node.status().chain().missedSlots() == 0, node + " missed a slot");
            simulation.require(node.status().peers().size() == HUNDRED - 1, node + " lacks a peer");
        }
    }
}

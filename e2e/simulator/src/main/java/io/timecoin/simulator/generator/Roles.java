package io.timecoin.simulator.generator;

import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;

/**
 * The founders that have a part of their own in a generated run.
 *
 * @param archive keeps every block, and runs to the end even if it leaves the voters
 * @param liar the one voter that may be faulty
 * @param forgetful the one node that may lose its disk
 */
public record Roles(VirtualNode archive, VirtualNode liar, VirtualNode forgetful) {
    /** Assigns the roles in a network that has only its three or more founders. */
    public static Roles of(VirtualNetwork network) {
        return new Roles(network.node(0), network.node(1), network.node(2));
    }
}

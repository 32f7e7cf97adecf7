package io.timecoin.operator.controller.resources;

import io.timecoin.crds.v1alpha1.spec.ChainNetwork;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.operator.platform.GenesisFile;

/** Holds a node's P2P and RPC ports (production.md, Firewall and ports). */
public record Ports(int p2p, int rpc) {
    /** Name of the peer-to-peer port in Pods and Services. */
    public static final String P2P = "p2p";

    public static Ports of(ChainNetwork network) {
        NetworkType type = GenesisFile.networkType(network);
        return new Ports(type.p2pPort(), type.rpcPort());
    }
}

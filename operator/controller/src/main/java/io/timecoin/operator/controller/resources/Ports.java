package io.timecoin.operator.controller.resources;

import io.timecoin.crds.v1alpha1.spec.ChainNetwork;

/** Holds a node's P2P and RPC ports (run-locally.md). */
public record Ports(int p2p, int rpc) {
    /** Name of the peer-to-peer port in Pods, Services and policies. */
    public static final String P2P = "p2p";

    public static Ports of(ChainNetwork network) {
        return switch (network) {
            case TESTNET -> new Ports(24_100, 24_101);
            case MAINNET -> new Ports(24_000, 24_001);
        };
    }
}

package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.Rewards;
import io.timecoin.node.crypto.NodeId;

/** A node of this chain that has completed a handshake, and an address at which to look for it after a restart. */
public record KnownPeer(NodeId id, PeerAddress address) {
    /** Enough to find the network through nodes that do not vote, even if most of them are gone. */
    public static final int MAX_NON_VOTERS = 32;

    /** Maximum number that a node remembers: a verified and an announced address of every voter and of those others. */
    public static final int MAX_REMEMBERED = 2 * (Rewards.MAX_MASTERNODES + MAX_NON_VOTERS);
}

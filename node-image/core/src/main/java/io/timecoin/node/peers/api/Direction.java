package io.timecoin.node.peers.api;

/** The side that opened a connection. */
public enum Direction {
    /** The peer dialled this node. */
    INBOUND,
    /** This node dialled the peer. */
    OUTBOUND
}

package io.timecoin.timenet.recovery;

import io.timecoin.node.crypto.NodeId;
import java.util.Collection;
import java.util.stream.Collectors;

/** A voting masternode, as reported by the nodes that this recovery can query. */
record Voter(NodeId id, String name, Reachability reach) {

    /** The number of hex digits in an abbreviated node ID. */
    static final int SHORT_ID = 12;

    /** A voter's reachability from the owner's nodes. */
    enum Reachability {
        /** It is one of the owner's nodes, and answers. */
        HERE,
        /** One of the owner's nodes is connected to it. */
        CONNECTED,
        SILENT
    }

    String shortId() {
        return id.toHex().substring(0, SHORT_ID);
    }

    /** Names are not unique across owners. */
    String label() {
        return name + " (" + shortId() + ")";
    }

    static String labels(Collection<Voter> voters) {
        return voters.stream().map(Voter::label).collect(Collectors.joining(", "));
    }
}

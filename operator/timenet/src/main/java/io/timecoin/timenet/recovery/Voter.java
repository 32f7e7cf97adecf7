package io.timecoin.timenet.recovery;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.timenet.output.ResourceText;
import java.util.Collection;
import java.util.stream.Collectors;

/** A voting masternode, as reported by the nodes that this recovery can query. */
record Voter(NodeId id, String name, Reachability reach) {

    /** A voter's reachability from the owner's nodes. */
    enum Reachability {
        /** It is one of the owner's nodes, and answers. */
        HERE,
        /** One of the owner's nodes is connected to it. */
        CONNECTED,
        SILENT
    }

    boolean isHere() {
        return reach == Reachability.HERE;
    }

    String shortId() {
        return ResourceText.shortHash(id.toHex());
    }

    /** Names are not unique across owners. */
    String label() {
        return name + " (" + shortId() + ")";
    }

    static String labels(Collection<Voter> voters) {
        return voters.stream().map(Voter::label).collect(Collectors.joining(", "));
    }
}

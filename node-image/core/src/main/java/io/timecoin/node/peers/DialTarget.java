package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import java.util.Optional;

/** An address that this node wants a connection with. Mutable, owned by {@link Dialling}. */
final class DialTarget {
    /** What is being done about the address. */
    enum State {
        /** A timer runs until the next dial. */
        WAITING,
        /** The dial waits for room in the {@link DialWindow}. */
        QUEUED,
        /** Dialled, up to the end of the handshake. */
        DIALLING,
        /** The peer has a ready connection, inbound or outbound. */
        CONNECTED,
        /** This node itself answers there. */
        SELF
    }

    final ConfiguredPeer peer;

    /** Whether it is in the operator's list; other addresses are tried once only. */
    final boolean configured;

    /** Its place among otherwise equal targets in the queue. */
    final long rank;

    State state = State.WAITING;

    /** As configured, else who answered last. */
    Optional<NodeId> id;

    int failures;
    String lastFailure = "";

    /** Grace periods by which the next dial has been postponed. */
    int postponed;

    DialTarget(ConfiguredPeer peer, boolean configured, long rank) {
        this.peer = peer;
        this.configured = configured;
        this.rank = rank;
        this.id = peer.id();
    }

    PeerAddress address() {
        return peer.address();
    }

    boolean belongsTo(NodeId node) {
        return id.equals(Optional.of(node));
    }

    /** Whether a dial is still to come. */
    boolean isPending() {
        return state == State.WAITING || state == State.QUEUED;
    }
}

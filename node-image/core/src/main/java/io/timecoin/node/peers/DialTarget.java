package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.PeerReport.RefusedByPeer;
import java.time.Instant;
import java.util.Optional;

/** An address that this node wants to connect to. Mutable, owned by {@link Dialer}. */
final class DialTarget {
    /** The dial state of the address. */
    enum State {
        /** A timer is running until the next dial. */
        WAITING,
        /** The dial is waiting for room in the {@link DialWindow}. */
        QUEUED,
        /** The dial or its handshake is in progress. */
        DIALLING,
        /** The peer has a ready connection, inbound or outbound. */
        CONNECTED,
        /** The address belongs to this node. */
        SELF
    }

    final ConfiguredPeer peer;

    /** Whether the address is in the configured peer list; others are retried only while a voter is unreachable. */
    final boolean configured;

    /** Tie-breaker among otherwise equal targets in the queue. */
    final long rank;

    State state = State.WAITING;

    /** The configured identity, or else that of the last node that answered. */
    Optional<NodeId> id;

    int failures;

    /** How many of the failures did not reach the process. They cost the peer nothing, so they add no backoff. */
    int unanswered;

    /** Whether the last dial began before this node had met any voter. */
    boolean wasDialledAlone;

    /** When a dial of this address last ended in a handshake. */
    Instant lastReached = Instant.MIN;

    String lastFailure = "";

    /** Whether a dial has failed or the connection has ended, and nothing has shown since that the address works. */
    boolean isFailing;

    /** What the peer said, if it refused the last dial. */
    Optional<RefusedByPeer> refusal = Optional.empty();

    /** Number of grace periods by which the next dial has been postponed. */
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

    void onFailure(String reason) {
        lastFailure = reason;
        isFailing = true;
        refusal = Optional.empty();
    }

    boolean belongsTo(NodeId node) {
        return id.equals(Optional.of(node));
    }

    /** Whether a dial is scheduled or queued. */
    boolean isPending() {
        return state == State.WAITING || state == State.QUEUED;
    }
}

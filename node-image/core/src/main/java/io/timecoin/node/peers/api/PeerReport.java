package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.wire.LineFault;
import java.time.Duration;

/** A connection event to record in logs and metrics. */
public sealed interface PeerReport extends PeerEffect {
    record HandshakeBegun(ConnectionId connection, Direction direction, PeerAddress remote) implements PeerReport {}

    /**
     * The handshake completed.
     *
     * @param took time since the connection was opened
     */
    record HandshakeCompleted(ConnectionId connection, PeerInfo peer, Duration took) implements PeerReport {}

    record HandshakeFailed(
            ConnectionId connection, Direction direction, PeerAddress remote, CloseReason reason, String detail)
            implements PeerReport {}

    /** This node declined a connection for a reason other than a failed handshake. */
    record ConnectionRefused(ConnectionId connection, PeerAddress remote, CloseReason reason, String detail)
            implements PeerReport {}

    /**
     * A dialled peer said why it refuses this node. Anyone at that address could have said so.
     *
     * @param reason a name such as {@code WRONG_GENESIS}, or {@code UNKNOWN}
     * @param detail the peer's own words, in printable ASCII
     * @param advice what this node's owner can do
     */
    record RefusedByPeer(PeerAddress address, String reason, String detail, String advice) implements PeerReport {
        /** Describes the refusal without the peer's own words, because programs act on the text of a status. */
        public String summary() {
            return "%s refuses it with %s: %s".formatted(address, reason, advice);
        }
    }

    /** Two connections to the same peer were found, and one of them is being closed. */
    record DuplicateResolved(PeerInfo peer, ConnectionId kept, ConnectionId ended) implements PeerReport {}

    /** A ready peer disconnected. */
    record PeerLost(ConnectionId connection, PeerInfo peer, CloseReason reason, String detail) implements PeerReport {}

    /**
     * A ping interval passed without any traffic.
     *
     * @param missed number of consecutive such intervals
     */
    record PongMissed(ConnectionId connection, PeerInfo peer, int missed) implements PeerReport {}

    record LineRefused(ConnectionId connection, PeerAddress remote, LineFault fault, String detail)
            implements PeerReport {}

    record AddressBanned(String host, Duration duration) implements PeerReport {}

    /**
     * A dial or its handshake failed.
     *
     * @param name name of the configured peer; may be empty
     * @param attempts number of consecutive failures
     */
    record DialFailed(PeerAddress address, String name, int attempts, String reason) implements PeerReport {}
}

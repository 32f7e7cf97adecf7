package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;

/** A timer of the peer table. A stale timer has no effect when it fires. */
public sealed interface PeerTimer {
    /** The handshake must have completed or reached its next stage. */
    record HandshakeDeadline(ConnectionId connection) implements PeerTimer {}

    /** The next ping on a connection is due. */
    record PingDue(ConnectionId connection) implements PeerTimer {}

    /** The connection has lasted long enough that its peer is not flapping. */
    record StableAfter(ConnectionId connection) implements PeerTimer {}

    /** The peer should have closed the duplicate connection by now. */
    record RetirementDeadline(ConnectionId connection) implements PeerTimer {}

    /** An address may be dialled. */
    record DialDue(PeerAddress address) implements PeerTimer {}

    /** Dials that have not connected may have freed their slots in the dial window. */
    record DialWindowDue() implements PeerTimer {}

    /** The next check of whether to dial a learned address is due. */
    record CandidatesDue() implements PeerTimer {}
}

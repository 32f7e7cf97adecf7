package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeersSnapshot.PeerStatus;
import io.timecoin.node.peers.handshake.LinkState;
import io.timecoin.node.wire.NodeHello;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The state of one open connection. Mutable, owned by the peer table. */
final class Session {
    /** The lifecycle phase of a connection. */
    enum Phase {
        /** Inbound: nothing has been received yet. */
        AWAITING_HANDSHAKE,
        /** Inbound: the handshake was answered, and the dialer must prove its identity. */
        AWAITING_PROOF,
        /** Outbound: the handshake has been sent. */
        AWAITING_ACK,
        READY,
        /** Authenticated, but a duplicate of the active connection; the peer will close it. */
        RETIRED
    }

    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    final ConnectionId id;
    final Direction direction;
    final PeerAddress remote;
    final Bytes nonce;
    final Instant openedAt;
    final Keepalive liveness = new Keepalive();

    Phase phase;

    /** Number of times the handshake timeout has been extended under load. */
    int extensions;

    LinkState link = new LinkState.Plain();
    Optional<NodeHello> hello = Optional.empty();
    Optional<PeerInfo> peer = Optional.empty();
    Instant readyAt;
    OptionalLong height = OptionalLong.empty();
    int badLines;
    private Optional<PeerAddress> announced = Optional.empty();

    Session(ConnectionId id, Direction direction, PeerAddress remote, Bytes nonce, Instant openedAt) {
        this.id = id;
        this.direction = direction;
        this.remote = remote;
        this.nonce = nonce;
        this.openedAt = openedAt;
        this.readyAt = openedAt;
        this.phase = direction == Direction.INBOUND ? Phase.AWAITING_HANDSHAKE : Phase.AWAITING_ACK;
    }

    boolean isOutbound() {
        return direction == Direction.OUTBOUND;
    }

    /** Whether the handshake is complete. */
    boolean isHandshakeComplete() {
        return phase == Phase.READY || phase == Phase.RETIRED;
    }

    /** Returns the peer's identity, unverified until the handshake completes; reference nodes have none. */
    Optional<NodeId> nodeId() {
        return hello.map(NodeHello::id);
    }

    /** Returns when the peer's process started, as Unix time in milliseconds; 0 for a reference node. */
    long startMillis() {
        return hello.map(NodeHello::startMillis).orElse(0L);
    }

    void onHello(NodeHello peer) {
        hello = Optional.of(peer);
        announced =
                PeerInfoFactory.parse(peer.listenAddress())
                        .filter(address -> AddressScope.isReachableFrom(address, remote));
    }

    /** Returns the address that the peer has announced, unless it would lead elsewhere from here. */
    Optional<PeerAddress> announcedAddress() {
        return announced;
    }

    /** Whether this connection was dialled at the address or, if it is inbound, the peer announces no other. */
    boolean mayListenAt(PeerAddress address) {
        return isOutbound()
                ? remote.equals(address)
                : announcedAddress().map(announced -> mayLeadTo(address, announced)).orElse(true);
    }

    /** The core resolves no names, so a name may stand for any IP address. */
    private static boolean mayLeadTo(PeerAddress address, PeerAddress announced) {
        return address.equals(announced) || (address.port() == announced.port() && !isIp(address) && isIp(announced));
    }

    private static boolean isIp(PeerAddress address) {
        return IP_ADDRESS.matcher(address.host()).matches();
    }

    Duration age(Instant now) {
        return Duration.between(openedAt, now);
    }

    PeerStatus status() {
        return new PeerStatus(
                id,
                peer.orElseThrow(),
                readyAt,
                height,
                liveness.roundTrip(),
                liveness.clockOffset(),
                liveness.pongs(),
                liveness.missed());
    }
}

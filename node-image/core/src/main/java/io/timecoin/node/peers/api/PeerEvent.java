package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** An input to the peer table. Events for a connection that the table has closed are ignored. */
public sealed interface PeerEvent {
    /**
     * A connection was opened, in either direction.
     *
     * @param remote the address of the {@link PeerEffect.Dial} for an outbound connection, or the socket's remote
     *     address for an inbound one
     * @param nonce 32 random bytes, unique to this connection
     */
    record ConnectionOpened(ConnectionId connection, Direction direction, PeerAddress remote, Bytes nonce)
            implements PeerEvent {}

    /**
     * The TLS session that {@link PeerEffect.Encrypt} requested is established; later messages are encrypted.
     *
     * @param binding the channel binding, a value known only to the two ends of this TLS session
     */
    record ConnectionEncrypted(ConnectionId connection, Bytes binding) implements PeerEvent {}

    record MessageReceived(ConnectionId connection, Message message) implements PeerEvent {}

    /**
     * A line could not be parsed or exceeded the size limit.
     *
     * @param detail human-readable explanation
     */
    record LineRefused(ConnectionId connection, LineFault fault, String detail) implements PeerEvent {}

    /**
     * The peer or the network closed a connection.
     *
     * @param reason human-readable explanation
     */
    record ConnectionClosed(ConnectionId connection, String reason) implements PeerEvent {}

    /** A connection was given up or reset while nobody acknowledged its packets ({@link PathMonitor}). */
    record PathLost(ConnectionId connection) implements PeerEvent {}

    /**
     * Another part of the node wants a peer's active connection closed. Only the table closes connections, because the
     * transport does not report a close that the node asked for.
     *
     * @param detail human-readable explanation
     */
    record CloseRequested(ConnectionId connection, CloseReason reason, String detail) implements PeerEvent {}

    /**
     * The host refused a {@link PeerEffect.Dial}.
     *
     * @param reason human-readable explanation
     */
    record DialFailed(PeerAddress address, String reason) implements PeerEvent {}

    /**
     * A {@link PeerEffect.Dial} did not reach the host: it timed out, had no route, or the name did not resolve.
     *
     * @param reason human-readable explanation
     */
    record DialUnanswered(PeerAddress address, String reason) implements PeerEvent {}

    record TimerFired(PeerTimer timer) implements PeerEvent {}

    /** Replaces the configured peer list. Connections to removed peers stay open. */
    record PeersConfigured(List<ConfiguredPeer> peers) implements PeerEvent {
        public PeersConfigured {
            peers = List.copyOf(peers);
        }
    }

    /** The last {@link PeerEffect.SaveAddresses} of an earlier run; it comes before {@link PeersConfigured}. */
    record AddressesLoaded(List<KnownPeer> peers) implements PeerEvent {
        public AddressesLoaded {
            peers = List.copyOf(peers);
        }
    }

    /** Replaces the external addresses of this node and its owner's other nodes; these are shared, not dialled. */
    record Advertised(List<ConfiguredPeer> nodes) implements PeerEvent {
        public Advertised {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * A masternode announced its current address in a signed notice.
     *
     * @param from the connection that delivered the notice
     * @param address {@code host:port}; anything else is ignored
     */
    record Announced(ConnectionId from, NodeId member, String address) implements PeerEvent {}

    /** Makes a node without a seat connect to this many voters, if that is more than usual. */
    record VotersWanted(int count) implements PeerEvent {}

    /** Replaces the voters for which connection slots are reserved. */
    record MembersChanged(SortedSet<NodeId> members) implements PeerEvent {
        public MembersChanged(Collection<NodeId> members) {
            this(new TreeSet<>(members));
        }
    }
}

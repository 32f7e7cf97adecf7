package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An effect that the peer table returns. Effects must be performed in order. */
public sealed interface PeerEffect
        permits PeerEffect.Dial,
                PeerEffect.Send,
                PeerEffect.Encrypt,
                PeerEffect.Close,
                PeerEffect.Arm,
                PeerEffect.PeerReady,
                PeerEffect.PeerGone,
                PeerEffect.Deliver,
                PeerEffect.SaveAddresses,
                PeerReport {
    /**
     * Connect; answered by {@link PeerEvent.ConnectionOpened}, {@link PeerEvent.DialFailed} or {@link
     * PeerEvent.DialUnanswered}.
     */
    record Dial(PeerAddress address) implements PeerEffect {}

    record Send(ConnectionId connection, Message message) implements PeerEffect {}

    /**
     * Start TLS on the connection; answered by {@link PeerEvent.ConnectionEncrypted}.
     *
     * @param lastInTheClear the last plaintext message to send, after which the peer starts TLS
     */
    record Encrypt(ConnectionId connection, Optional<Message> lastInTheClear) implements PeerEffect {}

    /**
     * Flush queued messages, then close the connection without a reset. The table has already removed it.
     *
     * @param detail human-readable explanation
     */
    record Close(ConnectionId connection, CloseReason reason, String detail) implements PeerEffect {}

    /** Schedule {@link PeerEvent.TimerFired} after the delay, replacing an equal timer. */
    record Arm(PeerTimer timer, Duration delay) implements PeerEffect {}

    /** The peer has completed its handshake, so messages can be sent to it. */
    record PeerReady(ConnectionId connection, PeerInfo peer) implements PeerEffect {}

    /**
     * The connection must no longer be used. If another connection replaces it, its {@link PeerReady} follows in the
     * same list, so a peer has one connection at a time.
     */
    record PeerGone(ConnectionId connection, PeerInfo peer, CloseReason reason) implements PeerEffect {}

    /** A message for another part of the node, attributed to its sender's active connection. */
    record Deliver(ConnectionId connection, Message message) implements PeerEffect {}

    /** Replace the addresses that are kept for the next start. */
    record SaveAddresses(List<KnownPeer> peers) implements PeerEffect {}
}

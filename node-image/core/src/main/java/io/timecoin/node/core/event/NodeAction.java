package io.timecoin.node.core.event;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.api.SubmissionOutcome;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.KnownPeer;
import io.timecoin.node.recovery.RecoveryAnswer;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import java.util.List;
import java.util.Optional;

/** An effect outside the event loop: network I/O, a response to a client, background work, or a log or metric event. */
public sealed interface NodeAction extends NodeEffect
        permits NodeAction.NetworkAction,
                NodeAction.Answer,
                NodeAction.RecoveryAnswered,
                NodeAction.Notify,
                NodeAction.PrepareCommit,
                NodeAction.SaveAddresses,
                NodeReport {
    /** An effect on peer connections. */
    sealed interface NetworkAction extends NodeAction permits Send, Dial, Encrypt, HandshakeDone, ChargeWasted, Close {}

    /** Sends one message on each of these connections. */
    record Send(List<ConnectionId> to, Message message) implements NetworkAction {
        public Send {
            to = List.copyOf(to);
        }

        public Send(ConnectionId to, Message message) {
            this(List.of(to), message);
        }

        /** Returns the effect, or empty if there are no recipients. */
        public static Optional<Send> toAll(List<ConnectionId> to, Message message) {
            return to.isEmpty() ? Optional.empty() : Optional.of(new Send(to, message));
        }
    }

    record Dial(PeerAddress address) implements NetworkAction {}

    /** Starts encryption, after an optional last plaintext message (see {@code PeerEffect.Encrypt}). */
    record Encrypt(ConnectionId connection, Optional<Message> lastInTheClear) implements NetworkAction {}

    /**
     * Raises the message size limit of a peer that has completed the handshake.
     *
     * @param lineBytes the maximum length of a message; lower for peers that have no reason to send full blocks
     * @param encoding the encoding of messages to the peer from now on
     * @param key the identity that the peer has proved, whose account outlives the connection; a reference node has
     *     none
     */
    record HandshakeDone(ConnectionId connection, int lineBytes, Encoding encoding, Optional<NodeId> key)
            implements NetworkAction {}

    /**
     * Slows down a peer of the pool whose long payment was of no use (protocol.md, Accounts).
     *
     * @param bytes the size of the payment plus its heap
     */
    record ChargeWasted(ConnectionId connection, long bytes) implements NetworkAction {}

    /**
     * Flushes the send queue, then closes the connection without a reset. No event reports it, so only the peer table
     * may decide on it; others use {@code PeerEvent.CloseRequested}.
     */
    record Close(ConnectionId connection, CloseReason reason, String detail) implements NetworkAction {}

    /** Returns the outcome of a submitted transaction to the client. */
    record Answer(long ticket, SubmissionOutcome outcome) implements NodeAction {}

    /** Returns the result of a {@link NodeEvent.RecoveryRequested} to the node's owner. */
    record RecoveryAnswered(long ticket, RecoveryAnswer answer) implements NodeAction {}

    /** Notifies subscribers about a transaction or an output. */
    record Notify(FinalityNotice notice) implements NodeAction {}

    /**
     * Encodes the {@link Write.Commit} of a decided block in the background; {@link NodeEvent.CommitPrepared} follows.
     */
    record PrepareCommit(Block block, List<UtxoChange> changes) implements NodeAction {}

    /** Stores peer addresses for the next start, in the background. Unlike a {@link Write}, it may be lost. */
    record SaveAddresses(List<KnownPeer> peers) implements NodeAction {}
}

package io.timecoin.node.net;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;

/**
 * Receives socket events on the I/O thread, and must not block. A connection's events arrive in order: opened, then
 * messages and rejected lines with at most one encryption event among them, then at most one close.
 */
public interface PeerNetworkListener {
    /**
     * Reports a new connection.
     *
     * @param remote the dialled address, or the socket address of an inbound peer
     * @param nonce 32 random bytes, unique to this connection
     */
    void connectionOpened(ConnectionId connection, Direction direction, PeerAddress remote, Bytes nonce);

    /**
     * Reports that {@link PeerNetwork#encrypt} has completed; all later messages arrived encrypted.
     *
     * @param binding the TLS channel binding, known only to both ends
     */
    void connectionEncrypted(ConnectionId connection, Bytes binding);

    /**
     * Delivers a message.
     *
     * @param handled must be run, on any thread, once the message is processed; a connection is not read while too many
     *     of its messages are unhandled
     */
    void messageReceived(ConnectionId connection, Message message, Runnable handled);

    /**
     * Reports a malformed line. After {@link LineFault#TOO_LONG} nothing more is read, and the listener must close the
     * connection.
     */
    void lineRefused(ConnectionId connection, LineFault fault, String detail);

    /** Reports that a connection ended other than by {@link PeerNetwork#close(ConnectionId)}. */
    void connectionClosed(ConnectionId connection, String reason);

    /** Reports, in place of {@link #connectionClosed}, that a connection was dropped because its path is dead. */
    void pathLost(ConnectionId connection);

    /** Reports a dial that did not reach the host. */
    void dialUnanswered(PeerAddress address, String reason);

    /** Reports a dial that the host refused. */
    void dialFailed(PeerAddress address, String reason);
}

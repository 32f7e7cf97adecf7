package io.timecoin.node.peers.api;

/** The reason a connection was closed. Metrics use the constant names as labels. */
public enum CloseReason {
    /** The handshake did not complete in time. */
    HANDSHAKE_TIMEOUT,
    /** A message arrived before the handshake completed. */
    MESSAGE_BEFORE_HANDSHAKE,
    /** A line, or too many lines, could not be parsed as a message. */
    GARBAGE,
    /** A line exceeded the size limit. */
    LINE_TOO_LONG,
    WRONG_MAGIC,
    WRONG_VERSION,
    WRONG_NETWORK,
    WRONG_GENESIS,
    /** The peer did not prove that it owns the key it presented, or sent a signature that is invalid for every node. */
    BAD_SIGNATURE,
    /** A node other than the configured one answered the dial. */
    WRONG_IDENTITY,
    /** This node connected to itself, or to a process that uses its key. */
    SELF_CONNECTION,
    /** This node requires encryption, and the peer does not offer it. */
    ENCRYPTION_REQUIRED,
    /** Another connection to the same peer is kept instead. */
    DUPLICATE,
    /** The connection belongs to an earlier run of the peer's process. */
    EARLIER_START,
    /** No traffic arrived in response to several pings. */
    PING_TIMEOUT,
    /** The address is banned and the peer is not a voter. */
    BANNED,
    /** No connection slot is free for this peer. */
    NO_SLOT,
    /**
     * The peer sent blocks that do not extend the chain, or none of the blocks it advertised. After a rewind, honest
     * nodes do.
     */
    BAD_BLOCKS,
    /** The peer or the network closed the connection. */
    CONNECTION_LOST,
    /** The peer's host stopped acknowledging packets. */
    DEAD_PATH,
    /** The dialled peer said that it refuses this node. */
    REFUSED_BY_PEER;

    /** Whether this node declined the connection, as opposed to the handshake failing. */
    public boolean isRefusal() {
        return switch (this) {
            case SELF_CONNECTION, DUPLICATE, EARLIER_START, BANNED, NO_SLOT, ENCRYPTION_REQUIRED -> true;
            case HANDSHAKE_TIMEOUT,
                    MESSAGE_BEFORE_HANDSHAKE,
                    GARBAGE,
                    LINE_TOO_LONG,
                    WRONG_MAGIC,
                    WRONG_VERSION,
                    WRONG_NETWORK,
                    WRONG_GENESIS,
                    BAD_SIGNATURE,
                    WRONG_IDENTITY,
                    PING_TIMEOUT,
                    BAD_BLOCKS,
                    CONNECTION_LOST,
                    DEAD_PATH,
                    REFUSED_BY_PEER ->
                    false;
        };
    }

    /** Whether this counts towards a ban: no honest node, however old or misconfigured, causes it. */
    public boolean isFault() {
        return switch (this) {
            case MESSAGE_BEFORE_HANDSHAKE, GARBAGE, LINE_TOO_LONG, WRONG_MAGIC, BAD_SIGNATURE -> true;
            case HANDSHAKE_TIMEOUT,
                    WRONG_VERSION,
                    WRONG_NETWORK,
                    WRONG_GENESIS,
                    WRONG_IDENTITY,
                    ENCRYPTION_REQUIRED,
                    SELF_CONNECTION,
                    DUPLICATE,
                    EARLIER_START,
                    PING_TIMEOUT,
                    BANNED,
                    NO_SLOT,
                    BAD_BLOCKS,
                    CONNECTION_LOST,
                    DEAD_PATH,
                    REFUSED_BY_PEER ->
                    false;
        };
    }
}

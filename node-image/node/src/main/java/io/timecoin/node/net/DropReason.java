package io.timecoin.node.net;

/** The reasons for which the socket layer drops a connection. The names are metric labels. */
public enum DropReason {
    /** The outbound queue exceeded its limit. */
    QUEUE_FULL,
    /** The peer read nothing within the write deadline, or hardly anything while others waited for answers. */
    NOT_READING,
    /** Partial messages of all peers exceeded their shared limit, and this peer's were too short to be skipped. */
    UNFINISHED_LINES,
    /** The negotiated encryption could not be established. */
    NOT_ENCRYPTED,
    /** The peer's host stopped acknowledging packets. */
    DEAD_PATH,
    /** The socket failed. */
    SOCKET_ERROR
}

package io.timecoin.node.peers;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.CloseReason;

/**
 * Decides which of two ready connections to one peer is kept (protocol.md, Handshake). Both sides agree. The side that
 * knows its peer has completed the kept one closes the other, so the nodes are never disconnected.
 */
final class DuplicateConnections {
    /**
     * The decision about two connections.
     *
     * @param reason why the ended connection is closed
     * @param closeHere whether this side closes it; otherwise the peer does
     */
    record Verdict(Session kept, Session ended, CloseReason reason, boolean closeHere) {}

    private DuplicateConnections() {}

    /**
     * Chooses between two connections to the same peer.
     *
     * @param older the one that was ready first
     */
    static Verdict resolve(NodeId local, Session older, Session newer) {
        int start = Long.compare(older.startMillis(), newer.startMillis());
        if (start != 0) {
            return start < 0 ? earlierStart(newer, older) : earlierStart(older, newer);
        }
        if (older.direction == newer.direction) {
            // The dialer closes: it knows the order of its dials, which the acceptor may see
            // differently.
            return new Verdict(newer, older, CloseReason.DUPLICATE, newer.isOutbound());
        }
        boolean localIsLower = local.compareTo(newer.nodeId().orElseThrow()) < 0;
        Session kept = older.isOutbound() == localIsLower ? older : newer;
        Session ended = kept == older ? newer : older;
        // The acceptor completes a handshake last, so it knows that the dialer has completed it
        // too.
        return new Verdict(kept, ended, CloseReason.DUPLICATE, !kept.isOutbound());
    }

    private static Verdict earlierStart(Session kept, Session ended) {
        return new Verdict(kept, ended, CloseReason.EARLIER_START, true);
    }
}

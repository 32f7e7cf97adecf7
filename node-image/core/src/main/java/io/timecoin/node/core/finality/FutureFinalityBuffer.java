package io.timecoin.node.core.finality;

import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.FinalityMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Buffers approvals and lock reports for the next voter set until this node has the block that starts that set. Beyond
 * {@link #LIMIT} the oldest are dropped; their senders resend them.
 */
final class FutureFinalityBuffer {
    /** The limit for all peers together: about one second of approvals. */
    static final int LIMIT = 256;

    private final Deque<Buffered> waiting = new ArrayDeque<>();

    /** A message and the connection on which it arrived. */
    record Buffered(ConnectionId from, long set, FinalityMessage message) {}

    /** Buffers a message for the next voter set, and ignores one for any other set. */
    void add(ConnectionId from, long set, long current, FinalityMessage message) {
        if (set == current + 1) {
            waiting.add(new Buffered(from, set, message));
            if (waiting.size() > LIMIT) {
                waiting.remove();
            }
        }
    }

    /** Removes and returns the messages whose voter set has started. */
    List<Buffered> take(long current) {
        List<Buffered> due = new ArrayList<>(waiting);
        due.removeIf(early -> early.set() > current);
        waiting.removeAll(due);
        return due;
    }
}

package io.timecoin.node.core.consensus;

import io.timecoin.node.accounts.BufferAccounts;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConsensusMessage;
import java.util.Comparator;
import java.util.List;

/**
 * Buffers consensus messages for the next two heights until this node reaches them (consensus.md, Blocks). Voters do
 * not all commit at the same moment, so the first messages of a height may arrive early. Those that the sender's
 * account has no room for arrive again with its next resend.
 */
final class FutureMessageBuffer {
    /** A message and the connection on which it arrived. */
    record Buffered(ConnectionId from, long height, ConsensusMessage message) {}

    private final BufferAccounts.Buffer<Buffered> waiting;
    private long highest;

    FutureMessageBuffer(BufferAccounts accounts) {
        waiting = accounts.newBuffer();
    }

    /** Buffers a message for one of the two heights above the head. */
    void add(ConnectionId from, long height, ConsensusMessage message) {
        if (height > highest) {
            highest = height;
            waiting.take(held -> held.value().height() < height - 1);
        }
        waiting.add(from, new Buffered(from, height, message), message);
    }

    /** Removes and returns the messages for a height, ordered by connection and then by arrival. */
    List<Buffered> take(long height) {
        return waiting.take(held -> held.value().height() <= height).stream()
                .map(BufferAccounts.Held::value)
                .filter(buffered -> buffered.height() == height)
                .sorted(Comparator.comparing(Buffered::from))
                .toList();
    }

    /** Drops the messages of a closed connection; the peer resends them. */
    void removeConnection(ConnectionId connection) {
        waiting.take(held -> held.from().equals(connection));
    }
}

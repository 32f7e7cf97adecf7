package io.timecoin.node.core.consensus;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Buffers consensus messages for the next two heights until this node reaches them (consensus.md, Blocks). Voters do
 * not all commit at the same moment, so the first messages of a height may arrive early. Each connection may buffer
 * {@link #PER_CONNECTION} messages per height; further ones are dropped and arrive again with the peer's next resend.
 */
final class FutureMessageBuffer {
    /** A proposal and two votes for each of the first rounds of a height, with room to spare. */
    static final int PER_CONNECTION = 16;

    private final NavigableMap<Long, SortedMap<ConnectionId, List<ConsensusMessage>>> waiting = new TreeMap<>();

    /** A message and the connection on which it arrived. */
    record Buffered(ConnectionId from, ConsensusMessage message) {}

    /** Buffers a message for one of the two heights above the head. */
    void add(ConnectionId from, long height, ConsensusMessage message) {
        waiting.headMap(height - 1).clear();
        List<ConsensusMessage> messages =
                waiting.computeIfAbsent(height, key -> new TreeMap<>()).computeIfAbsent(from, id -> new ArrayList<>());
        if (messages.size() < PER_CONNECTION && fitsBeside(messages, message)) {
            messages.add(message);
        }
    }

    /**
     * Proposals and certificates may take megabytes, so a connection buffers one of each: a voter leads at most one of
     * the first rounds, and one certificate decides a height.
     */
    private static boolean fitsBeside(List<ConsensusMessage> messages, ConsensusMessage message) {
        if (message instanceof BlockProposal proposal) {
            return messages.stream().noneMatch(BlockProposal.class::isInstance)
                    && Bincode.size(proposal.block()) <= BlockRules.MAX_BLOCK_BYTES;
        }
        return !(message instanceof BlockCommit) || messages.stream().noneMatch(BlockCommit.class::isInstance);
    }

    /** Removes and returns the messages for a height, ordered by connection and then by arrival. */
    List<Buffered> take(long height) {
        List<Buffered> taken =
                waiting.getOrDefault(height, new TreeMap<>()).entrySet().stream()
                        .flatMap(entry ->
                                entry.getValue().stream().map(message -> new Buffered(entry.getKey(), message)))
                        .toList();
        waiting.headMap(height, true).clear();
        return taken;
    }

    /** Drops the messages of a closed connection; the peer resends them. */
    void removeConnection(ConnectionId connection) {
        waiting.values().forEach(messages -> messages.remove(connection));
    }
}

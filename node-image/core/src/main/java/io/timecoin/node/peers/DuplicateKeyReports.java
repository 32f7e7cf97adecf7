package io.timecoin.node.peers;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks which peers have reported that another process uses this node's key. A peer keeps the connection of the
 * process that started later; it cannot know which is legitimate, so it warns both.
 */
final class DuplicateKeyReports {
    /** The Ack type that a peer sends to both processes; nodes that do not know it ignore it. */
    private static final String KEY_USED_TWICE = "KeyUsedTwice";

    /** Longer than the maximum backoff before the rejected process dials again. */
    private static final Duration RETENTION = Duration.ofMinutes(2);

    private final SortedMap<NodeId, Instant> told = new TreeMap<>();

    static Ack notice() {
        return new Ack(KEY_USED_TWICE, Optional.empty(), Optional.empty());
    }

    static boolean isNotice(Ack ack) {
        return ack.messageType().equals(KEY_USED_TWICE);
    }

    void reportedBy(NodeId peer, Instant now) {
        told.put(peer, now);
    }

    /** Returns the peers that have reported a duplicate key recently. */
    Set<NodeId> reporters(Instant now) {
        told.values().removeIf(at -> at.isBefore(now.minus(RETENTION)));
        return Set.copyOf(told.keySet());
    }
}

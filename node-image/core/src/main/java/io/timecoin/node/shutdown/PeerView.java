package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MemberSet;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A snapshot of this node's state and its connected voters, on which shutdown decisions are based.
 *
 * @param members the voters of the next height
 * @param takesPart whether this node counts towards the quorum, and has caught up
 * @param isNeeded whether this node is helping to commit blocks, or was until a moment ago
 * @param asked the other connected voters that answer shutdown requests
 * @param untilNextBlock the time until the next slot opens; negative after that
 */
public record PeerView(
        MemberSet members, boolean takesPart, boolean isNeeded, SortedSet<PublicKey> asked, Duration untilNextBlock) {
    public PeerView {
        asked = Collections.unmodifiableSortedSet(new TreeSet<>(asked));
    }

    /** Whether the chain tolerates losing one voter when all others are up. */
    boolean hasFaultTolerance() {
        return members.size() > members.quorum();
    }
}

package io.timecoin.node.core.consensus;

import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.status.NodeStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Decides when a store has followed the chain since before any seat of its key (consensus.md, Lost disks). A store that
 * is still syncing also passes blocks in which the key has no seat. So it must reach the highest block that anybody can
 * have committed when it began, and only a quorum or the clock can bound that.
 */
final class NewcomerProof {

    private final LocalChain chain;
    private long boundByQuorum = Long.MAX_VALUE;
    private Instant boundByClock = Instant.MAX;

    NewcomerProof(LocalChain chain) {
        this.chain = chain;
    }

    /**
     * Returns whether no earlier store of the key can have seen a block above the head, at which the key has no seat.
     *
     * @param hasQuorumAtHead whether a quorum of the voters has told this process of no higher block, and no peer has
     *     said otherwise. The voters of an old height may be gone or under repair
     */
    boolean holds(boolean hasQuorumAtHead, Instant now) {
        if (hasQuorumAtHead) {
            // One node alone may have committed the next block. Before rule set 3, a node cannot keep that block
            // from seating it.
            boundByQuorum = Math.min(boundByQuorum, chain.height() + (chain.rules().hasSeats() ? 1 : 0));
        }
        Instant latest = now.plus(NodeStatus.Chain.CLOCK_TOLERANCE);
        Instant due = chain.schedule().latestPossibleSlot(latest);
        boolean isClockBehind = chain.head().time().isAfter(due) || latest.isBefore(chain.schedule().start());
        boundByClock = isClockBehind ? Instant.MAX : Collections.min(List.of(boundByClock, due));
        return (hasQuorumAtHead && chain.height() >= boundByQuorum)
                || (!chain.head().time().isBefore(boundByClock) && chain.nextSlot().isAfter(now));
    }
}

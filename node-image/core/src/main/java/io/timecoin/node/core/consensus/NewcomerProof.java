package io.timecoin.node.core.consensus;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.status.NodeStatus;
import java.time.Instant;

/**
 * Decides when a store has followed the chain since before any seat of its key (consensus.md, Lost disks). A store that
 * is still syncing also passes blocks in which the key has no seat. So it must reach the highest block that anybody can
 * have committed when it began, and only a quorum or the clock can bound that.
 */
final class NewcomerProof {
    private final Genesis genesis;
    private final LocalChain chain;
    private long boundByQuorum = Long.MAX_VALUE;
    private long boundByClock = Long.MAX_VALUE;

    NewcomerProof(Genesis genesis, LocalChain chain) {
        this.genesis = genesis;
        this.chain = chain;
    }

    /**
     * Returns whether no earlier store of the key can have seen a block above the head, at which the key has no seat.
     *
     * @param hasQuorumAtHead whether a quorum of the voters has told this process of no higher block
     */
    boolean holds(boolean hasQuorumAtHead, Instant now) {
        Instant latest = now.plus(NodeStatus.Chain.CLOCK_TOLERANCE);
        if (hasQuorumAtHead) {
            // Under earlier rule sets, a node cannot keep the next block from seating it.
            boolean mayBeDecided = chain.rules().hasSeats() && !chain.nextSlot().isAfter(latest);
            boundByQuorum = Math.min(boundByQuorum, chain.height() + (mayBeDecided ? 1 : 0));
        }
        long due = Abstention.heightDue(genesis, latest);
        boundByClock = Math.min(boundByClock, due);
        boolean isClockBehind = chain.height() > due || latest.isBefore(genesis.slotTime(0));
        return chain.height() >= boundByQuorum || (chain.height() >= boundByClock && !isClockBehind);
    }
}

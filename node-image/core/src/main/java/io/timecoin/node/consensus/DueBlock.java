package io.timecoin.node.consensus;

import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockKind;
import io.timecoin.node.masternode.MemberSet;
import java.time.Instant;

/**
 * The kind of block that is right for a height, by this node's clock.
 *
 * @param slot the timestamp of the height's scheduled block
 */
public record DueBlock(Instant slot, BlockKind kind) {
    /** A second voter must agree with a clock before it moves the chain, also in a set of two. */
    private static final int MIN_WITNESSES = 2;

    /** Returns what is due once the slot has come. */
    DueBlock atSlot() {
        return new DueBlock(slot, BlockKind.SCHEDULED);
    }

    /** Returns the kind of a block by its header. Its hash does not cover the body, which a leader can exchange. */
    BlockKind kindOf(BlockHeader header) {
        return header.timestamp() == slot.getEpochSecond() ? BlockKind.SCHEDULED : BlockKind.EXTRA;
    }

    /**
     * Returns how many voters overrule this node's clock. An early scheduled block would move the schedule, so neither
     * the faulty voters nor one wrong clock may be enough for it. A late extra block delays it by one height only.
     */
    int witnesses(MemberSet voters) {
        return switch (kind) {
            case EXTRA -> Math.max(MIN_WITNESSES, voters.honestWitness());
            case SCHEDULED -> voters.faulty() + 1;
        };
    }
}

package io.timecoin.node.core.state;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.Capacity;
import java.time.Duration;
import java.util.List;

/**
 * Limits the transaction bytes in the blocks that this node proposes. A block must be delivered and validated well
 * within the block interval, even on slow machines. With an interval of 32 s or more the largest block fits, so the
 * budget is constant. Otherwise it starts lower, grows when blocks commit quickly and shrinks when they are late.
 */
public final class BlockBudget {
    /** Any machine handles the lowest budget in an interval of this many seconds, and more in proportion. */
    private static final int SECONDS_PER_LOWEST_BUDGET = 2;

    /** A block committed within the interval divided by this leaves room for one twice as large. */
    private static final int FAST_DIVISOR = 4;

    /** A block that took longer than the interval divided by this was too large. */
    private static final int SLOW_DIVISOR = 2;

    /** Rounds that fail within the interval divided by this do not shrink blocks: their leaders may be restarting. */
    private static final int LATE_DIVISOR = 10;

    private final Duration interval;
    private final Capacity capacity;
    private final long floor;
    private long bytes;

    /** Creates the budget for a chain with this block interval. */
    public BlockBudget(Duration interval, Capacity capacity) {
        this.interval = interval;
        this.capacity = capacity;
        this.floor =
                Math.clamp(
                        capacity.minBlockBytes() * interval.toSeconds() / SECONDS_PER_LOWEST_BUDGET,
                        capacity.minBlockBytes(),
                        capacity.maxBlockBytes());
        this.bytes = floor;
    }

    /** Returns the budget for the next block. */
    public long bytes() {
        return bytes;
    }

    /**
     * Returns the budget for a round. Once the height is late, each failed round halves it, so that a block eventually
     * gets through any link.
     *
     * @param sinceSlot the time since the height's slot opened
     */
    public long bytes(int round, Duration sinceSlot) {
        return isLate(sinceSlot) ? bytesWhenLate(round) : bytes;
    }

    /** Returns the budget for a round of a height that is late. */
    public long bytesWhenLate(int round) {
        return Math.max(capacity.minBlockBytes(), bytes >> Math.min(round, Long.SIZE - 1));
    }

    /**
     * Adjusts the budget after a block is committed.
     *
     * @param blockBytes the size of its transactions, without the coinbase
     * @param took the time from its slot to the commit
     */
    public void decided(long blockBytes, int round, Duration took) {
        if ((round > 0 && isLate(took)) || took.compareTo(interval.dividedBy(SLOW_DIVISOR)) > 0) {
            bytes = Math.max(floor, bytes / 2);
        } else if (2 * blockBytes > bytes) {
            boolean quick = took.compareTo(interval.dividedBy(FAST_DIVISOR)) <= 0;
            // Grow after slower blocks too: under load no block is quick, however small.
            long growth = quick ? bytes : capacity.minBlockBytes() / 2;
            bytes = Math.min(capacity.maxBlockBytes(), bytes + growth);
        }
    }

    private boolean isLate(Duration sinceSlot) {
        return sinceSlot.compareTo(interval.dividedBy(LATE_DIVISOR)) > 0;
    }

    /** Returns the binary size of a block's transactions, without the coinbase. */
    public static long bytes(Block block) {
        List<Transaction> coinbase = block.transactions().stream().limit(1).toList();
        return Bincode.size(block) - Bincode.size(new Block(block.header(), coinbase, block.masternodeRewards()));
    }
}

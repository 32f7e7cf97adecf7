package io.timecoin.node.sync;

import io.timecoin.node.chain.Schedule;
import java.time.Instant;
import java.util.function.LongFunction;

/**
 * Says which blocks a pruned node keeps (data.md, Pruning). It counts slots, so extra blocks do not shorten the time
 * that the history covers.
 *
 * @param slots how many of the newest scheduled blocks stay, each with the extra blocks before and after it
 */
public record KeptHistory(Schedule schedule, long slots) {
    /** Returns the number of the slot whose block is the lowest to keep; 0 if all are. */
    private long firstSlot(long height, long extraBlocks) {
        // The payments of the oldest slot may be in the extra blocks that follow the slot before.
        return Math.max(0, height - extraBlocks - slots + (extraBlocks > 0 ? 0 : 1));
    }

    /**
     * Returns the lowest height to keep under a head.
     *
     * @param lowest the lowest height that is stored, which is the least result
     * @param timeOf returns the timestamp of a stored block; only a chain with extra blocks needs it
     */
    public long firstHeight(long height, Instant time, long lowest, LongFunction<Instant> timeOf) {
        long extraBlocks = height - schedule.slotNumber(time);
        long slot = firstSlot(height, extraBlocks);
        long low = Math.max(lowest, slot);
        long high = slot == 0 ? 0 : slot + extraBlocks;
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (timeOf.apply(middle).isBefore(schedule.slot(slot))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns how many blocks are certainly missing below one with this timestamp. More may turn out to be, as extra
     * blocks arrive.
     *
     * @param extraBlocks how many the chain has up to its head at this height
     */
    long missingBelow(Instant lowest, long height, long extraBlocks) {
        long first = firstSlot(height, extraBlocks);
        return first == 0 ? Long.MAX_VALUE : schedule.slotNumber(lowest) + (schedule.isExtra(lowest) ? 1 : 0) - first;
    }
}

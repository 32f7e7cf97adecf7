package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Extends the chain below the node's lowest block, after it started from a copy without old blocks or its retention was
 * raised. Each block is authenticated by the previous-block hash in the header above it, so the newest comes first.
 */
public final class Backfill {
    /**
     * Relates heights to time, which decides how far back a pruned node fills.
     *
     * @param extraBlocks returns how many the chain has up to its head
     * @param lowest the timestamp of the lowest stored block at the start
     */
    public record Dates(Schedule schedule, LongSupplier extraBlocks, Instant lowest) {}

    private final KeptHistory kept;
    private final LongSupplier extraBlocks;
    private final Function<CertifiedBlock, Optional<String>> fault;
    private long lowest;
    private Instant lowestTime;
    private Hash below;

    /**
     * Creates a backfill that starts below the stored blocks.
     *
     * @param lowest the lowest height above genesis from which all blocks are stored; 1 if none is missing
     * @param below hash of the block below that height
     * @param fault validates a block and its certificate in isolation, and returns the error, if any
     */
    public Backfill(
            SyncSettings settings,
            long lowest,
            Hash below,
            Dates dates,
            Function<CertifiedBlock, Optional<String>> fault) {
        this.kept = new KeptHistory(dates.schedule(), settings.keptBlocks());
        this.extraBlocks = dates.extraBlocks();
        this.lowestTime = dates.lowest();
        this.lowest = lowest;
        this.below = below;
        this.fault = fault;
    }

    /** Returns the height of the block that is needed next. */
    long next() {
        return lowest - 1;
    }

    /** Returns the heights still to download, given this head. */
    Optional<BlockRange> missing(long head) {
        long floor =
                lowest == 1 ? 1 : Math.max(1, lowest - kept.missingBelow(lowestTime, head, extraBlocks.getAsLong()));
        return floor < lowest ? Optional.of(new BlockRange(floor, next())) : Optional.empty();
    }

    /** Verifies and stores the next block, or returns the reason for its rejection. */
    Optional<String> prepend(CertifiedBlock block, List<SyncEffect> effects) {
        Optional<String> refusal =
                block.block().hash().equals(below)
                        ? fault.apply(block)
                        : Optional.of("block " + block.height() + " is not the parent of block " + lowest);
        if (refusal.isEmpty()) {
            lowest--;
            lowestTime = Instant.ofEpochSecond(block.block().header().timestamp());
            below = block.block().header().previousHash();
            effects.add(new SyncEffect.StoreBackfilled(block));
        }
        return refusal;
    }
}

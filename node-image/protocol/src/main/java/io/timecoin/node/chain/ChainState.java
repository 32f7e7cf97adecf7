package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.List;

/**
 * The state at the chain tip that is needed to validate the next block.
 *
 * @param timestamp of the last block, seconds since 1970
 * @param utxo the accumulator of the UTXO set after the last block
 * @param carriedFees the fees of the extra blocks since the last scheduled one, in units of 10^-8 TIME
 */
public record ChainState(long height, Hash hash, long timestamp, UtxoAccumulator utxo, long carriedFees) {
    /** Creates the state after a scheduled block, which has paid all fees. */
    public ChainState(long height, Hash hash, long timestamp, UtxoAccumulator utxo) {
        this(height, hash, timestamp, utxo, 0);
    }

    /** Returns the state after the genesis block. */
    public static ChainState genesis(Genesis genesis) {
        return at(genesis.block(), UtxoAccumulator.EMPTY.apply(genesis.changes()));
    }

    /** Returns the state after a valid block that leaves this UTXO set. */
    public static ChainState at(Block block, UtxoAccumulator utxo) {
        return at(block.header(), BlockKind.of(block), utxo);
    }

    /** Like {@link #at(Block, UtxoAccumulator)}, for a caller that has only the header. */
    public static ChainState at(BlockHeader header, Schedule schedule, UtxoAccumulator utxo) {
        boolean isExtra = schedule.isExtra(Instant.ofEpochSecond(header.timestamp()));
        return at(header, isExtra ? BlockKind.EXTRA : BlockKind.SCHEDULED, utxo);
    }

    private static ChainState at(BlockHeader header, BlockKind kind, UtxoAccumulator utxo) {
        long carried = kind == BlockKind.EXTRA ? header.blockReward() : 0;
        return new ChainState(header.height(), header.hash(), header.timestamp(), utxo, carried);
    }

    /** Returns the state after the next block, which the caller has validated. */
    public ChainState after(Block block, List<UtxoChange> changes) {
        return at(block, utxo.apply(changes));
    }

    /** Returns the timestamp of the last block. */
    public Instant time() {
        return Instant.ofEpochSecond(timestamp);
    }
}

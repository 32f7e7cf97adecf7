package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import java.util.List;

/**
 * The state at the chain tip that is needed to validate the next block.
 *
 * @param timestamp of the last block, seconds since 1970
 * @param utxo the accumulator of the UTXO set after the last block
 */
public record ChainState(long height, Hash hash, long timestamp, UtxoAccumulator utxo) {
    /** Returns the state after the genesis block. */
    public static ChainState genesis(Genesis genesis) {
        Block block = genesis.block();
        return new ChainState(
                block.height(),
                block.hash(),
                block.header().timestamp(),
                UtxoAccumulator.EMPTY.apply(genesis.changes()));
    }

    /** Returns the state after the next block, which the caller has validated. */
    public ChainState after(Block block, List<UtxoChange> changes) {
        return new ChainState(block.height(), block.hash(), block.header().timestamp(), utxo.apply(changes));
    }
}

package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import java.util.function.IntPredicate;

/** What a node has computed for payments before their block, so that validating the block need not repeat it. */
@FunctionalInterface
public interface KnownPayments {
    /** Whether the format, owners and signatures of the transaction with this ID are already verified. */
    boolean isChecked(Hash txid);

    /** Returns the part of the block's UTXO changes that is already summed. It is ignored if the block is invalid. */
    default PartialSum sumOf(Block block) {
        return new PartialSum(UtxoAccumulator.EMPTY, _ -> false);
    }

    /**
     * The sum of the UTXO changes of some transactions of a block.
     *
     * @param includes whether the sum includes the transaction at this index of the block; never the coinbase
     */
    record PartialSum(UtxoAccumulator sum, IntPredicate includes) {}
}

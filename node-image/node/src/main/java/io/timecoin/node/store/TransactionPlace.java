package io.timecoin.node.store;

import java.util.Comparator;

/**
 * Where a transaction stands in the chain.
 *
 * @param index in its block; the coinbase has 0
 */
public record TransactionPlace(long height, int index) {
    /** The oldest first. */
    public static final Comparator<TransactionPlace> CHAIN_ORDER =
            Comparator.comparingLong(TransactionPlace::height)
                    .thenComparingInt(TransactionPlace::index);
}

package io.timecoin.node.store;

import java.util.Comparator;

/**
 * Locates a transaction in the chain.
 *
 * @param index the position in its block; 0 for the coinbase
 */
public record TransactionPlace(long height, int index) {
    /** Oldest first. */
    public static final Comparator<TransactionPlace> CHAIN_ORDER =
            Comparator.comparingLong(TransactionPlace::height)
                    .thenComparingInt(TransactionPlace::index);
}

package io.timecoin.node.store.query;

import java.util.Comparator;

/**
 * Locates a transaction in the chain.
 *
 * @param index the position in its block; 0 for the coinbase
 */
public record TransactionLocation(long height, int index) {
    /** Oldest first. */
    public static final Comparator<TransactionLocation> CHAIN_ORDER =
            Comparator.comparingLong(TransactionLocation::height).thenComparingInt(TransactionLocation::index);
}

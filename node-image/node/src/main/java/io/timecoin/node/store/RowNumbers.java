package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;

/** Assigns ascending numbers to journal rows and certificate pages. The high bits hold the block height. */
final class RowNumbers {
    private static final int BITS_PER_HEIGHT = 24;

    private RowNumbers() {}

    /** Returns the first number to use while this height is the next block. */
    static long first(long height) {
        return Math.max(0, height) << BITS_PER_HEIGHT;
    }

    /** Returns the number that follows {@code last} while this height is the next block. */
    static long after(long last, long height) {
        return Math.max(last + 1, first(height));
    }

    /** The highest number in a column; 0 if it is empty. */
    static long last(RowReads rows, Column column) {
        return rows.scanBack(column, Bytes.EMPTY, StoreCodec.key(Long.MAX_VALUE), 1).stream()
                .mapToLong(row -> StoreCodec.toHeight(row.key()))
                .findFirst()
                .orElse(0);
    }
}

package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;

/** Numbers for the rows of the journal and the pages of certificates. They ascend, and tell the height of their time. */
final class RowNumbers {
    private static final int BITS_PER_HEIGHT = 24;

    private RowNumbers() {}

    /** The first number while the block of this height is awaited. */
    static long first(long height) {
        return Math.max(0, height) << BITS_PER_HEIGHT;
    }

    /** The number after another one, while the block of this height is awaited. */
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

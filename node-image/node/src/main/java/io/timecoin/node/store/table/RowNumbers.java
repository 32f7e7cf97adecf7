package io.timecoin.node.store.table;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;

/** Assigns ascending numbers to journal rows and certificate pages. The high bits hold the block height. */
public final class RowNumbers {
    private static final int BITS_PER_HEIGHT = 24;

    private RowNumbers() {}

    /** Returns the first number to use while this height is the next block. */
    public static long first(long height) {
        return Math.max(0, height) << BITS_PER_HEIGHT;
    }

    /** Returns the number that follows {@code last} while this height is the next block. */
    public static long after(long last, long height) {
        return Math.max(last + 1, first(height));
    }

    /** The highest number in a column; 0 if it is empty. */
    static long last(RowReader rows, Column column) {
        return rows.scanBack(column, Bytes.EMPTY, StoreCodec.key(Long.MAX_VALUE), 1).stream()
                .mapToLong(row -> StoreCodec.toHeight(row.key()))
                .findFirst()
                .orElse(0);
    }
}

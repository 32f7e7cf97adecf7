package io.timecoin.node.store;

import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowWriter;

/** Collects the writes of a restore into batches of a bounded size. Not thread-safe. */
final class RestoreBatch implements AutoCloseable {
    /** Bytes from which a batch is worth a synced write. */
    private static final long FULL_BYTES = 1L << 20;

    private final Database database;
    private RowWriter writes;

    RestoreBatch(Database database) {
        this.database = database;
        this.writes = database.newBatch();
    }

    /** Returns the current batch, which is valid until the next {@link #flush}. */
    RowWriter writes() {
        return writes;
    }

    boolean isFull() {
        return writes.bytes() >= FULL_BYTES;
    }

    void flushIfFull() {
        if (isFull()) {
            flush();
        }
    }

    /** Makes the writes so far readable. */
    void flush() {
        database.write(writes);
        writes.close();
        writes = database.newBatch();
    }

    @Override
    public void close() {
        writes.close();
    }
}

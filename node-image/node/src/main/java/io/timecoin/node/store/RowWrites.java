package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import java.nio.file.Path;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Collects the writes of one {@link Database} batch, in order. */
final class RowWrites {
    private final Path directory;
    private final WriteBatch batch;
    private final Function<Column, ColumnFamilyHandle> families;
    private final SparseKeys sparseKeys;

    /** Wraps a batch; the database directory is used in error messages. */
    RowWrites(
            Path directory,
            WriteBatch batch,
            Function<Column, ColumnFamilyHandle> families,
            SparseKeys sparseKeys) {
        this.directory = directory;
        this.batch = batch;
        this.families = families;
        this.sparseKeys = sparseKeys;
    }

    void put(Column column, Bytes key, Bytes value) {
        sparseKeys.add(column, key);
        try {
            batch.put(families.apply(column), key.toArray(), value.toArray());
        } catch (RocksDBException e) {
            throw StoreRefused.ofDatabaseError(directory, e);
        }
    }

    void delete(Column column, Bytes key) {
        try {
            batch.delete(families.apply(column), key.toArray());
        } catch (RocksDBException e) {
            throw StoreRefused.ofDatabaseError(directory, e);
        }
    }

    /** Deletes the keys in {@code [from, to)}. */
    void deleteRange(Column column, Bytes from, Bytes to) {
        try {
            batch.deleteRange(families.apply(column), from.toArray(), to.toArray());
        } catch (RocksDBException e) {
            throw StoreRefused.ofDatabaseError(directory, e);
        }
    }
}

package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import java.nio.file.Path;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The writes of one batch of a {@link Database}, in order. */
final class RowWrites {
    private final Path directory;
    private final WriteBatch batch;
    private final Function<Column, ColumnFamilyHandle> families;
    private final SparseKeys sparseKeys;

    /** @param directory of the database, for errors */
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

    /** From the first key to before the second. */
    void deleteRange(Column column, Bytes from, Bytes to) {
        try {
            batch.deleteRange(families.apply(column), from.toArray(), to.toArray());
        } catch (RocksDBException e) {
            throw StoreRefused.ofDatabaseError(directory, e);
        }
    }
}

package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.query.HashPrefix;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.stream.Stream;

/** Finds blocks and transactions by the first digits of their hashes, with one seek in each index. */
record HashSearch(RowReader rows) {
    List<Hash> blocks(HashPrefix prefix, int limit) {
        return candidates(Column.HASHES, prefix, limit)
                .map(row -> new Hash(row.key()))
                .filter(prefix::matches)
                .toList();
    }

    /** While a store is migrated, the indexes of both formats have rows. Those of both begin with the location. */
    List<TransactionLocation> transactions(HashPrefix prefix, int limit) {
        return Stream.of(Column.TRANSACTIONS, Column.PLACES)
                .flatMap(column -> candidates(column, prefix, limit))
                .map(this::location)
                .distinct()
                .limit(limit)
                .toList();
    }

    private Stream<Database.Row> candidates(Column column, HashPrefix prefix, int limit) {
        return rows.scan(column, Bytes.EMPTY, prefix.firstKey(), limit).stream()
                .filter(row -> prefix.admits(row.key()));
    }

    private TransactionLocation location(Database.Row row) {
        Bytes location = row.value().slice(0, Math.min(LedgerCodec.LOCATION_BYTES, row.value().length()));
        return rows.decode(() -> "place of " + row.key(), location, LedgerCodec::toLocation);
    }
}

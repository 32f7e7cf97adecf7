package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Lists the locations of the transactions that paid to a script or spent from it, in the stored blocks.
 *
 * @param indexes the indexes to merge, since each holds a part during a migration
 * @param lowest the lowest height above genesis whose block is stored; format 1 has rows below it
 */
record OwnerHistory(RowReader rows, List<TransactionIndex> indexes, Bytes script, long lowest) {
    private static final TransactionLocation LAST = new TransactionLocation(Long.MAX_VALUE, -1);
    private static final TransactionLocation AFTER_GENESIS = new TransactionLocation(1, 0);

    /** Newest first. */
    List<TransactionLocation> before(Optional<TransactionLocation> before, int limit) {
        TransactionLocation start = before.orElse(LAST);
        List<TransactionLocation> places =
                new ArrayList<>(below(start, limit).filter(location -> location.height() >= lowest).toList());
        below(start.height() == 0 ? start : AFTER_GENESIS, limit - places.size()).forEach(places::add);
        return places;
    }

    /** Oldest first. */
    List<TransactionLocation> after(Optional<TransactionLocation> after, int limit) {
        Bytes start = after.map(LedgerCodec::location).map(LedgerCodec::after).orElse(Bytes.EMPTY);
        if (after.filter(location -> location.height() >= lowest).isPresent()) {
            return from(start, limit).toList();
        }
        List<TransactionLocation> places =
                new ArrayList<>(from(start, limit).filter(location -> location.height() == 0).toList());
        from(LedgerCodec.location(new TransactionLocation(lowest, 0)), limit - places.size()).forEach(places::add);
        return List.copyOf(places);
    }

    private Stream<TransactionLocation> from(Bytes place, int limit) {
        return ofAllIndexes((column, prefix) -> rows.scan(column, prefix, prefix.concat(place), limit))
                .sorted(TransactionLocation.CHAIN_ORDER)
                .limit(limit);
    }

    private Stream<TransactionLocation> below(TransactionLocation location, int limit) {
        Bytes start = LedgerCodec.location(location);
        return ofAllIndexes((column, prefix) -> rows.scanBack(column, prefix, prefix.concat(start), limit))
                .sorted(TransactionLocation.CHAIN_ORDER.reversed())
                .limit(limit);
    }

    /** Merges all indexes; {@code scan} reads the owner's rows of one index by column and prefix. */
    private Stream<TransactionLocation> ofAllIndexes(BiFunction<Column, Bytes, List<Database.Row>> scan) {
        return indexes.stream()
                .flatMap(index -> scan.apply(index.historyColumn(), index.historyPrefix(script)).stream())
                .map(row -> LedgerCodec.locationOf(row.key()))
                .distinct();
    }
}

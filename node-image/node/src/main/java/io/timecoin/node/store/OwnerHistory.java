package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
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
record OwnerHistory(RowReads rows, List<TransactionIndex> indexes, Bytes script, long lowest) {
    private static final TransactionPlace LAST = new TransactionPlace(Long.MAX_VALUE, -1);
    private static final TransactionPlace AFTER_GENESIS = new TransactionPlace(1, 0);

    /** Newest first. */
    List<TransactionPlace> before(Optional<TransactionPlace> before, int limit) {
        TransactionPlace start = before.orElse(LAST);
        List<TransactionPlace> places =
                new ArrayList<>(
                        below(start, limit).filter(place -> place.height() >= lowest).toList());
        below(start.height() == 0 ? start : AFTER_GENESIS, limit - places.size())
                .forEach(places::add);
        return places;
    }

    /** Oldest first. */
    List<TransactionPlace> after(Optional<TransactionPlace> after, int limit) {
        Bytes start = after.map(LedgerCodec::place).map(LedgerCodec::after).orElse(Bytes.EMPTY);
        if (after.filter(place -> place.height() >= lowest).isPresent()) {
            return from(start, limit).toList();
        }
        List<TransactionPlace> places =
                new ArrayList<>(from(start, limit).filter(place -> place.height() == 0).toList());
        from(LedgerCodec.place(new TransactionPlace(lowest, 0)), limit - places.size())
                .forEach(places::add);
        return places;
    }

    private Stream<TransactionPlace> from(Bytes place, int limit) {
        return ofAllIndexes(
                        (column, prefix) -> rows.scan(column, prefix, prefix.concat(place), limit))
                .sorted(TransactionPlace.CHAIN_ORDER)
                .limit(limit);
    }

    private Stream<TransactionPlace> below(TransactionPlace place, int limit) {
        Bytes start = LedgerCodec.place(place);
        return ofAllIndexes((column, prefix) ->
                        rows.scanBack(column, prefix, prefix.concat(start), limit))
                .sorted(TransactionPlace.CHAIN_ORDER.reversed())
                .limit(limit);
    }

    /** Merges all indexes; {@code scan} reads the owner's rows of one index by column and prefix. */
    private Stream<TransactionPlace> ofAllIndexes(
            BiFunction<Column, Bytes, List<Database.Row>> scan) {
        return indexes.stream()
                .flatMap(index ->
                        scan.apply(index.historyColumn(), index.historyPrefix(script)).stream())
                .map(row -> LedgerCodec.placeOf(row.key()))
                .distinct();
    }
}

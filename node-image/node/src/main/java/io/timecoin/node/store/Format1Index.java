package io.timecoin.node.store;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.Optional;

/** Reads the format 1 index, which has full IDs. {@link IndexMigration} empties it. */
record Format1Index(RowReader rows) implements TransactionIndex {
    static final List<Column> COLUMNS = List.of(Column.TRANSACTIONS, Column.SPENT, Column.HISTORY);

    @Override
    public Optional<TransactionLocation> location(Hash txid) {
        return rows.get(Column.TRANSACTIONS, txid.bytes(), () -> "place of " + txid, LedgerCodec::toLocation);
    }

    @Override
    public Optional<TransactionLocation> spender(OutPoint outpoint) {
        return spent(outpoint).flatMap(spent -> location(spent.txid()));
    }

    Optional<UtxoState.Confirmed> spent(OutPoint outpoint) {
        return rows.get(Column.SPENT, Bincode.encode(outpoint), () -> "spending of " + outpoint, LedgerCodec::toSpent);
    }

    @Override
    public Column historyColumn() {
        return Column.HISTORY;
    }

    @Override
    public Bytes historyPrefix(Bytes script) {
        return LedgerCodec.ownerPrefix(script);
    }
}

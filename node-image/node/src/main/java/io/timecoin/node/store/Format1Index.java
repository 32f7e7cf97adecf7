package io.timecoin.node.store;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements the format 1 index, which release 1.0.0 reads, with full IDs. {@link IndexMigration} empties it. */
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

    @Override
    public void put(RowWriter writes, Block block, int index, Optional<Long> page) {
        Transaction transaction = block.transactions().get(index);
        writes.put(
                Column.TRANSACTIONS,
                transaction.txid().bytes(),
                LedgerCodec.location(new TransactionLocation(block.height(), index)));
        Bytes spent =
                LedgerCodec.spent(
                        new UtxoState.Confirmed(transaction.txid(), block.height(), block.header().timestamp()));
        for (OutPoint outpoint : transaction.spends()) {
            writes.put(Column.SPENT, Bincode.encode(outpoint), spent);
        }
    }

    @Override
    public void putHistory(RowWriter writes, Bytes script, TransactionLocation location, Supplier<Hash> txid) {
        writes.put(Column.HISTORY, historyPrefix(script).concat(LedgerCodec.location(location)), txid.get().bytes());
    }
}

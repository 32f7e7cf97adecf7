package io.timecoin.node.store;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.query.TransactionLocation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Makes stores of format 1 with any content. {@code ReleasedNetworkTest} has those that releases have written. */
final class Format1Store {
    private final LedgerStore ledger;
    private final RowWriter writes;

    private Format1Store(LedgerStore ledger, RowWriter writes) {
        this.ledger = ledger;
        this.writes = writes;
    }

    /** Rewrites a closed store that has all its blocks. */
    static void convert(Path directory, StoreIdentity identity) {
        convert(directory, identity, 1);
    }

    /** Also prunes it below a height, which in format 1 deleted only the blocks. */
    static void convert(Path directory, StoreIdentity identity, long lowest) {
        // Opening indexes the newest block.
        ChainStore.open(directory, identity).close();
        try (Database database = Database.open(directory.resolve("chain"))) {
            ChainStore store = ChainStore.wrap(directory, database);
            database.write(writes -> {
                Format1Store rows = new Format1Store(store.ledger(), writes);
                rows.put(Journal.read(database.rows()).evictBelow(Long.MAX_VALUE));
                for (long height = 0; height <= store.height(); height++) {
                    rows.put(store.existingBlock(height).block());
                }
                writes.deleteRange(Column.BLOCKS, StoreCodec.key(1), StoreCodec.key(lowest));
                writes.put(Column.META, MetaKeys.PRUNED_BELOW, StoreCodec.key(lowest));
                writes.put(Column.META, StorageFormats.KEY, StoreCodec.ofFormat(1));
            });
            List.of(Column.JOURNAL, Column.APPROVALS, Column.PLACES, Column.SPENDERS, Column.OWNER_HISTORY)
                    .forEach(database::clear);
        }
    }

    private void put(Journal.Evicted undecided) {
        undecided.signingState().forEach(entry -> entry.put(writes));
        undecided.certificates().keySet().forEach(this::putCertificate);
        undecided.pages().keySet().forEach(this::putCertificate);
    }

    private void put(Block block) {
        Map<OutPoint, Utxo> spent = ledger.spentOutputs(block.height());
        for (int at = 0; at < block.transactions().size(); at++) {
            Transaction transaction = block.transactions().get(at);
            Bytes txid = transaction.txid().bytes();
            Bytes location = LedgerCodec.location(new TransactionLocation(block.height(), at));
            Bytes spender = new BincodeWriter().raw(txid).u64(block.height()).u64(block.header().timestamp()).toBytes();
            writes.put(Column.TRANSACTIONS, txid, location);
            transaction.spends().forEach(outpoint -> writes.put(Column.SPENT, Bincode.encode(outpoint), spender));
            Stream.concat(Utxo.createdBy(transaction).stream(), transaction.spends().stream().map(spent::get))
                    .filter(Objects::nonNull)
                    .map(coin -> LedgerCodec.ownerPrefix(coin.scriptPubkey()).concat(location))
                    .forEach(key -> writes.put(Column.HISTORY, key, txid));
            putCertificate(transaction.txid());
        }
    }

    private void putCertificate(Hash txid) {
        ledger.certificate(txid).ifPresent(whole -> writes.put(Column.FINALITY, txid.bytes(), whole.toBytes()));
    }
}

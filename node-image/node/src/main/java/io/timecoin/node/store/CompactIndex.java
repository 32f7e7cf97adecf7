package io.timecoin.node.store;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Implements the format 2 index, which maps hash prefixes to locations and reads the rest from the block. */
record CompactIndex(RowReader rows) implements TransactionIndex {
    /** Txid bytes in a key. An address has no more, so a collision is no cheaper here than for an address. */
    private static final int TXID_BYTES = 20;

    /** Owner hash bytes in a key. Only a second preimage of another owner's hash would be harmful. */
    private static final int OWNER_BYTES = 16;

    /** A row of {@link Column#PLACES}. */
    private record Entry(TransactionLocation location, Optional<Long> page) {
        static Entry of(Bytes image) {
            if (image.length() <= LedgerCodec.LOCATION_BYTES) {
                return new Entry(LedgerCodec.toLocation(image), Optional.empty());
            }
            return new Entry(
                    LedgerCodec.toLocation(image.slice(0, LedgerCodec.LOCATION_BYTES)),
                    Optional.of(StoreCodec.toHeight(image.slice(LedgerCodec.LOCATION_BYTES, image.length()))));
        }
    }

    @Override
    public Optional<TransactionLocation> location(Hash txid) {
        return entry(txid).map(Entry::location);
    }

    /** Returns the certificate page of a transaction that is in a block. */
    Optional<Long> page(Hash txid) {
        return entry(txid).flatMap(Entry::page);
    }

    private Optional<Entry> entry(Hash txid) {
        return rows.get(Column.PLACES, key(txid), () -> "place of " + txid, Entry::of);
    }

    @Override
    public Optional<TransactionLocation> spender(OutPoint outpoint) {
        return rows.get(Column.SPENDERS, key(outpoint), () -> "spender of " + outpoint, LedgerCodec::toLocation);
    }

    @Override
    public Column historyColumn() {
        return Column.OWNER_HISTORY;
    }

    @Override
    public Bytes historyPrefix(Bytes script) {
        return Sha256.hash(OutputOwner.account(script)).bytes().slice(0, OWNER_BYTES);
    }

    /**
     * Adds a transaction's location, and records it as the spender of its inputs.
     *
     * @param page the page that holds its certificate
     */
    void put(RowWriter writes, Block block, int index, Optional<Long> page) {
        Transaction transaction = block.transactions().get(index);
        TransactionLocation location = new TransactionLocation(block.height(), index);
        putLocation(writes, transaction.txid(), location, page);
        for (OutPoint outpoint : transaction.spends()) {
            writes.put(Column.SPENDERS, key(outpoint), LedgerCodec.location(location));
        }
    }

    void putLocation(RowWriter writes, Hash txid, TransactionLocation location, Optional<Long> page) {
        writes.put(
                Column.PLACES,
                key(txid),
                LedgerCodec.location(location).concat(page.map(StoreCodec::key).orElse(Bytes.EMPTY)));
    }

    /** Adds a transaction to the history of the owner of a script. */
    void putHistory(RowWriter writes, Bytes script, TransactionLocation location) {
        writes.put(Column.OWNER_HISTORY, historyKey(script, location), Bytes.EMPTY);
    }

    /** Adds a transaction and its history rows, as far as the outputs that it spends are known. */
    void putWithHistory(RowWriter writes, Block block, int index, Map<OutPoint, Utxo> spent, Optional<Long> page) {
        put(writes, block, index, page);
        Transaction transaction = block.transactions().get(index);
        TransactionLocation location = new TransactionLocation(block.height(), index);
        for (Bytes script : scripts(transaction, spent)) {
            putHistory(writes, script, location);
        }
    }

    /** The scripts that a transaction pays to or spends from. */
    private static Set<Bytes> scripts(Transaction transaction, Map<OutPoint, Utxo> spent) {
        Set<Bytes> scripts = new HashSet<>();
        transaction.outputs().forEach(output -> scripts.add(output.scriptPubkey()));
        for (OutPoint outpoint : transaction.spends()) {
            Optional.ofNullable(spent.get(outpoint)).map(Utxo::scriptPubkey).ifPresent(scripts::add);
        }
        return scripts;
    }

    /** Deletes the rows that {@link #putWithHistory} added, except the location. */
    void deleteEffects(RowWriter writes, Block block, int index, Map<OutPoint, Utxo> spent) {
        Transaction transaction = block.transactions().get(index);
        TransactionLocation location = new TransactionLocation(block.height(), index);
        transaction.spends().forEach(outpoint -> writes.delete(Column.SPENDERS, key(outpoint)));
        for (Bytes script : scripts(transaction, spent)) {
            writes.delete(Column.OWNER_HISTORY, historyKey(script, location));
        }
    }

    void deleteLocation(RowWriter writes, Hash txid) {
        writes.delete(Column.PLACES, key(txid));
    }

    private Bytes historyKey(Bytes script, TransactionLocation location) {
        return historyPrefix(script).concat(LedgerCodec.location(location));
    }

    private static Bytes key(Hash txid) {
        return txid.bytes().slice(0, TXID_BYTES);
    }

    private static Bytes key(OutPoint outpoint) {
        return key(outpoint.txid()).concat(LittleEndian.u32(outpoint.vout()));
    }
}

package io.timecoin.node.store;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Indexes each transaction's location, spent outputs and involved owners. It is derived from the blocks. */
sealed interface TransactionIndex permits CompactIndex, Format1Index {
    /** Returns the index that a store of this format writes. */
    static TransactionIndex of(int format, RowReader rows) {
        return StorageFormats.hasJournal(format) ? new CompactIndex(rows) : new Format1Index(rows);
    }

    Optional<TransactionLocation> location(Hash txid);

    /** Returns the location of the transaction that spends an output. */
    Optional<TransactionLocation> spender(OutPoint outpoint);

    /** Returns the column whose keys are an owner's {@link #historyPrefix} followed by a location. */
    Column historyColumn();

    Bytes historyPrefix(Bytes script);

    /**
     * Adds a transaction's location, and records it as the spender of its inputs.
     *
     * @param page the page that holds its certificate
     */
    void put(RowWriter writes, Block block, int index, Optional<Long> page);

    /** Adds a transaction to the history of the owner of a script. */
    void putHistory(RowWriter writes, Bytes script, TransactionLocation location, Supplier<Hash> txid);

    /** Adds a transaction and its history rows, as far as the outputs that it spends are known. */
    default void putWithHistory(
            RowWriter writes, Block block, int index, Map<OutPoint, Utxo> spent, Optional<Long> page) {
        put(writes, block, index, page);
        Transaction transaction = block.transactions().get(index);
        TransactionLocation location = new TransactionLocation(block.height(), index);
        for (Bytes script : scripts(transaction, spent)) {
            putHistory(writes, script, location, transaction::txid);
        }
    }

    /** The scripts that a transaction pays to or spends from. */
    static Set<Bytes> scripts(Transaction transaction, Map<OutPoint, Utxo> spent) {
        Set<Bytes> scripts = new HashSet<>();
        transaction.outputs().forEach(output -> scripts.add(output.scriptPubkey()));
        for (OutPoint outpoint : transaction.spends()) {
            Optional.ofNullable(spent.get(outpoint)).map(Utxo::scriptPubkey).ifPresent(scripts::add);
        }
        return scripts;
    }
}

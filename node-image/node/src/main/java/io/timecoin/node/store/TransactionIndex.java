package io.timecoin.node.store;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Where the transactions of blocks stand, what they spent, and whom they concern. It follows from the blocks. */
sealed interface TransactionIndex permits CompactIndex, Format1Index {
    /** The one that a store of this format writes. */
    static TransactionIndex of(int format, Path directory, RowReads rows) {
        return Formats.hasJournal(format)
                ? new CompactIndex(directory, rows)
                : new Format1Index(directory, rows);
    }

    Optional<TransactionPlace> place(Hash txid);

    /** The place of the transaction that spends an output. */
    Optional<TransactionPlace> spender(OutPoint outpoint);

    /** The keys of this column are an owner's {@link #historyPrefix}, then a place. */
    Column historyColumn();

    Bytes historyPrefix(Bytes script);

    /**
     * Adds the place of a transaction, and that it spends its inputs.
     *
     * @param page that holds its certificate
     */
    void put(RowWrites writes, Block block, int index, Optional<Long> page);

    /** Adds a transaction to the history of the owner of a script. */
    void putHistory(RowWrites writes, Bytes script, TransactionPlace place, Supplier<Hash> txid);

    /** Adds a transaction with its history, as far as the outputs that it spends are known. */
    default void putWithHistory(
            RowWrites writes,
            Block block,
            int index,
            Map<OutPoint, Utxo> spent,
            Optional<Long> page) {
        put(writes, block, index, page);
        Transaction transaction = block.transactions().get(index);
        TransactionPlace place = new TransactionPlace(block.height(), index);
        for (Bytes script : scripts(transaction, spent)) {
            putHistory(writes, script, place, transaction::txid);
        }
    }

    /** The scripts that a transaction pays to or spends from. */
    static Set<Bytes> scripts(Transaction transaction, Map<OutPoint, Utxo> spent) {
        Set<Bytes> scripts = new HashSet<>();
        transaction.outputs().forEach(output -> scripts.add(output.scriptPubkey()));
        for (OutPoint outpoint : transaction.spends()) {
            Optional.ofNullable(spent.get(outpoint))
                    .map(Utxo::scriptPubkey)
                    .ifPresent(scripts::add);
        }
        return scripts;
    }
}

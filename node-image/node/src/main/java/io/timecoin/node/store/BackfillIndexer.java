package io.timecoin.node.store;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Indexes backfilled blocks, which arrive in descending order below the store's lowest block. The owner of a spent
 * output is known only when the block that created it arrives, and is recorded then. Existing index rows do not change.
 */
final class BackfillIndexer {
    private final CompactIndex index;
    private final RowWriter writes;
    private final LedgerStore ledger;
    private final long completeAbove;

    /** The rows that this batch adds, which cannot be read back yet. */
    private final Map<OutPoint, TransactionLocation> spenders = new HashMap<>();

    private final Map<Long, Set<Utxo>> undo = new HashMap<>();

    /** Creates an indexer that leaves the undo data above the height {@code completeAbove} as it is. */
    BackfillIndexer(CompactIndex index, RowWriter writes, LedgerStore ledger, long completeAbove) {
        this.completeAbove = completeAbove;
        this.index = index;
        this.writes = writes;
        this.ledger = ledger;
    }

    /** Indexes the next lower block. */
    void put(Block block) {
        List<Transaction> transactions = block.transactions();
        for (int at = 0; at < transactions.size(); at++) {
            index.put(writes, block, at, Optional.empty());
            Transaction transaction = transactions.get(at);
            TransactionLocation spender = new TransactionLocation(block.height(), at);
            transaction.spends().forEach(outpoint -> spenders.put(outpoint, spender));
        }
        putOutputs(block);
    }

    /** Indexes the outputs of a block whose transactions, and those of all higher blocks, are indexed. */
    void putOutputs(Block block) {
        for (int at = 0; at < block.transactions().size(); at++) {
            Transaction transaction = block.transactions().get(at);
            TransactionLocation location = new TransactionLocation(block.height(), at);
            for (TxOutput output : transaction.outputs()) {
                index.putHistory(writes, output.scriptPubkey(), location);
            }
            Utxo.createdBy(transaction).forEach(this::putSpending);
        }
    }

    /** Writes the undo data last, because several blocks of the batch may add to the same row. */
    void finish() {
        undo.forEach((height, spent) ->
                writes.put(Column.UNDO, StoreCodec.key(height), LedgerCodec.undo(List.copyOf(spent))));
    }

    private void putSpending(Utxo created) {
        spender(created.outpoint())
                .filter(spender -> spender.height() <= completeAbove)
                .ifPresent(spender -> {
                    index.putHistory(writes, created.scriptPubkey(), spender);
                    undo.computeIfAbsent(spender.height(), height -> new LinkedHashSet<>(ledger.spentBy(height)))
                            .add(created);
                });
    }

    private Optional<TransactionLocation> spender(OutPoint outpoint) {
        return Optional.ofNullable(spenders.get(outpoint)).or(() -> ledger.spender(outpoint));
    }
}

package io.timecoin.node.store.backup;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.LedgerStore;
import io.timecoin.node.store.codec.LedgerCodec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reconstructs the UTXO set at an earlier height by undoing the blocks above it. It returns pages ordered by encoded
 * outpoint, and holds in memory only the outputs that those blocks spent and created.
 */
final class HistoricalUtxoSet {
    private final LedgerStore ledger;
    private final Set<OutPoint> createdLater = new TreeSet<>();

    /** Keyed by encoded outpoint, the order of the store. */
    private final TreeMap<Bytes, Utxo> spentLater = new TreeMap<>();

    private Bytes from = Bytes.EMPTY;
    private boolean finished;

    HistoricalUtxoSet(ChainStore store, long height) {
        ledger = store.ledger();
        for (long above = store.height(); above > height; above--) {
            undo(store.existingBlock(above).block());
        }
    }

    private void undo(Block block) {
        for (Utxo spent : ledger.spentBy(block.height())) {
            spentLater.put(Bincode.encode(spent.outpoint()), spent);
        }
        for (Transaction transaction : block.transactions()) {
            Hash txid = transaction.txid();
            for (int vout = 0; vout < transaction.outputs().size(); vout++) {
                createdLater.add(new OutPoint(txid, vout));
            }
        }
    }

    /** Estimates the fraction of the UTXO set that precedes an output, since outputs are ordered by hash. */
    static double fractionBefore(Utxo output) {
        return Byte.toUnsignedInt(output.outpoint().txid().bytes().toArray()[0]) / 256.0;
    }

    /** The next page; empty after the last one. */
    List<Utxo> next() {
        List<Utxo> page = new ArrayList<>();
        while (page.isEmpty() && !finished) {
            List<Utxo> stored = ledger.outputsFrom(from);
            if (stored.isEmpty()) {
                finished = true;
                addUnlessCreatedLater(spentLater.values(), page);
            } else {
                Bytes last = Bincode.encode(stored.getLast().outpoint());
                addUnlessCreatedLater(withSpentLater(stored, last), page);
                from = LedgerCodec.after(last);
            }
        }
        return page;
    }

    /** Merges a stored page with the outputs in its key range that were spent later. */
    private Collection<Utxo> withSpentLater(List<Utxo> stored, Bytes last) {
        Map<Bytes, Utxo> spent = spentLater.headMap(last);
        if (spent.isEmpty()) {
            return stored;
        }
        Map<Bytes, Utxo> merged = new TreeMap<>(spent);
        spent.clear();
        stored.forEach(utxo -> merged.put(Bincode.encode(utxo.outpoint()), utxo));
        return merged.values();
    }

    private void addUnlessCreatedLater(Collection<Utxo> outputs, List<Utxo> page) {
        outputs.stream().filter(utxo -> !createdLater.contains(utxo.outpoint())).forEach(page::add);
    }
}

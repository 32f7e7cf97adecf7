package io.timecoin.node.store.backup;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.codec.LedgerCodec;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reconstructs the UTXO set at an earlier height by undoing the blocks above it, in pages ordered by encoded outpoint.
 *
 * <p>It holds the differences to the stored set for one range of outpoints at a time, and reads the blocks again for
 * each range. Memory therefore does not grow with the number of blocks.
 */
final class HistoricalUtxoSet {
    /** About 35 MB of heap. */
    static final int MAX_DIFFERENCES = 100_000;

    private final ChainStore store;
    private final long height;
    private final int maxDifferences;

    /** By encoded outpoint: the output if a later block spent it, or empty if a later block created it. */
    private final NavigableMap<Bytes, Optional<Utxo>> differences = new TreeMap<>();

    private Bytes from = Bytes.EMPTY;

    /** The exclusive end of the range whose differences are known; empty if it is the last range. */
    private Optional<Bytes> rangeEnd = Optional.of(from);

    private boolean finished;

    HistoricalUtxoSet(ChainStore store, long height, int maxDifferences) {
        this.store = store;
        this.height = height;
        this.maxDifferences = maxDifferences;
    }

    /** The next page; empty after the last one. */
    List<Utxo> next() {
        List<Utxo> page = List.of();
        while (page.isEmpty() && !finished) {
            if (!isInRange(from)) {
                beginRange();
            }
            page = readPage();
        }
        return page;
    }

    private void beginRange() {
        rangeEnd = Optional.empty();
        for (long above = store.height(); above > height; above--) {
            store.ledger().spentBy(above).forEach(spent -> undo(spent.outpoint(), Optional.of(spent)));
            for (Transaction transaction : store.existingBlock(above).block().transactions()) {
                Hash txid = transaction.txid();
                for (int vout = 0; vout < transaction.outputs().size(); vout++) {
                    undo(new OutPoint(txid, vout), Optional.empty());
                }
            }
        }
    }

    /** An output that was both created and spent later cancels out. Too many differences shorten the range. */
    private void undo(OutPoint outpoint, Optional<Utxo> before) {
        Bytes key = Bincode.encode(outpoint);
        if (isInRange(key) && differences.remove(key) == null) {
            differences.put(key, before);
            if (differences.size() > maxDifferences) {
                rangeEnd = Optional.of(differences.pollLastEntry().getKey());
            }
        }
    }

    private boolean isInRange(Bytes key) {
        return key.compareTo(from) >= 0 && rangeEnd.map(end -> key.compareTo(end) < 0).orElse(true);
    }

    /** Applies the differences to the next stored page, which ends with the range at the latest. */
    private List<Utxo> readPage() {
        NavigableMap<Bytes, Optional<Utxo>> page = new TreeMap<>();
        store.ledger().outputsFrom(from).forEach(utxo -> page.put(Bincode.encode(utxo.outpoint()), Optional.of(utxo)));
        Optional<Bytes> end =
                page.isEmpty() || !isInRange(page.lastKey())
                        ? rangeEnd
                        : Optional.of(LedgerCodec.after(page.lastKey()));
        end.ifPresent(key -> page.tailMap(key).clear());
        Map<Bytes, Optional<Utxo>> applied = end.map(differences::headMap).orElse(differences);
        page.putAll(applied);
        applied.clear();
        finished = end.isEmpty();
        from = end.orElse(from);
        return page.values().stream().flatMap(Optional::stream).toList();
    }
}

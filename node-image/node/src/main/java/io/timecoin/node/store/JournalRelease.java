package io.timecoin.node.store;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.JournalCodec;
import io.timecoin.node.store.codec.JournalEntry;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The locks, transactions and certificates that a block releases from the {@link Journal}, and from the rows that it
 * has evicted. Any thread may look them up.
 */
final class JournalRelease {
    private record Key(Column column, Bytes key) {}

    private final long evictions;
    private final JournalEntry.Decided entry;
    private final Bytes encodedEntry;
    private final Map<Hash, Long> pages;
    private final Bytes encodedPages;
    private final List<Hash> withoutPage = new ArrayList<>();
    private final List<Key> evictedRows = new ArrayList<>();

    /**
     * @param evictions {@link Journal#evictions} at a time when all of them were on disk
     */
    JournalRelease(Block block, Journal journal, RowReader rows, long evictions) {
        this.evictions = evictions;
        pages = LinkedHashMap.newLinkedHashMap(block.transactions().size());
        List<Hash> txids = new ArrayList<>();
        List<OutPoint> spent = new ArrayList<>();
        for (Transaction transaction : block.transactions()) {
            Hash txid = transaction.txid();
            txids.add(txid);
            spent.addAll(transaction.spends());
            journal.page(txid).ifPresentOrElse(page -> pages.put(txid, page), () -> withoutPage.add(txid));
        }
        entry = new JournalEntry.Decided(txids, spent);
        encodedEntry = JournalCodec.encode(entry);
        encodedPages = IndexBacklog.encodePages(pages);
        if (!spent.isEmpty()) {
            findEvicted(rows);
        }
    }

    /** Only existing rows are deleted: they are rare, and a lookup costs less than a delete. */
    private void findEvicted(RowReader rows) {
        for (Database.Row lock : findEvicted(rows, Column.LOCKS, entry.spent().stream().map(Bincode::encode))) {
            Bytes holder = LedgerCodec.toLock(lock.value()).txid().bytes();
            evictedRows.add(new Key(Column.PENDING, holder));
            findEvicted(rows, Column.CLAIMS, Stream.of(holder));
        }
        findEvicted(rows, Column.PENDING, entry.txids().stream().map(Hash::bytes));
        findEvicted(rows, Column.CLAIMS, entry.txids().stream().map(Hash::bytes));
        findEvicted(rows, Column.FINALITY, pages.keySet().stream().map(Hash::bytes));
    }

    private List<Database.Row> findEvicted(RowReader rows, Column column, Stream<Bytes> keys) {
        List<Database.Row> found = rows.isKnownEmpty(column) ? List.of() : rows.getAll(column, keys.toList());
        found.forEach(row -> evictedRows.add(new Key(column, row.key())));
        return found;
    }

    /** Whether the journal has neither evicted an entry nor gained a missing certificate since the lookup. */
    boolean isCurrent(Journal journal) {
        return journal.evictions() == evictions && withoutPage.stream().allMatch(txid -> journal.page(txid).isEmpty());
    }

    void applyTo(JournalWriter journal, RowWriter writes) {
        if (!entry.spent().isEmpty()) {
            evictedRows.forEach(row -> writes.delete(row.column(), row.key()));
            journal.add(entry, encodedEntry);
        }
    }

    /** Returns the page with the certificate of each transaction that has one. */
    Map<Hash, Long> pages() {
        return pages;
    }

    /** Returns {@link #pages} as the value of {@link IndexBacklog#KEY}. */
    Bytes encodedPages() {
        return encodedPages;
    }
}

package io.timecoin.node.store;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionEffects;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Defers writing the index rows of the newest block. They are most of a block's rows and no vote needs them, so the
 * event loop leaves them to {@link Housekeeping}. A client's query, the next commit or the next startup writes them
 * first if they are still pending; the admission of a payment reads the {@link #pending} block instead. Thread-safe.
 */
final class IndexBacklog {
    /** Minimum transaction count at which a block's index is worth a separate synced write. */
    static final int MIN_TRANSACTIONS = 16;

    /** UTXO changes that one write indexes, in about 5 ms. The event loop's writes queue behind it. */
    static final int CHANGES_PER_WRITE = 1_024;

    /** Key of the certificate pages of the head's transactions; present until the head is indexed. */
    static final Bytes KEY = Bytes.utf8("unindexed");

    /** The data needed to index a block. */
    record Entry(Block block, List<UtxoChange> changes, Map<Hash, Long> pages) {
        boolean isLarge() {
            return block.transactions().size() >= MIN_TRANSACTIONS;
        }

        /** Whether the block has this transaction. Unless the block came by sync, only its coinbase lacks a page. */
        boolean contains(Hash txid) {
            List<Transaction> all = block.transactions();
            List<Transaction> unpaged = pages.size() == all.size() - 1 ? all.subList(0, 1) : all;
            return pages.containsKey(txid) || unpaged.stream().anyMatch(one -> one.txid().equals(txid));
        }

        /**
         * Returns the writes that index the block, in order. The last one deletes {@link #KEY}, so after a crash all
         * are repeated, with the same result.
         */
        List<Consumer<RowWriter>> writes(CompactIndex index) {
            Map<OutPoint, Utxo> spent = CommitWriter.spentOutputs(changes);
            int count = Math.max(1, Math.ceilDiv(changes.size(), CHANGES_PER_WRITE));
            return IntStream.range(0, count)
                    .<Consumer<RowWriter>>mapToObj(part ->
                            writes -> {
                                CommitWriter rows = new CommitWriter(index, writes);
                                rows.putOwners(
                                        changes.subList(start(changes, part, count), start(changes, part + 1, count)));
                                rows.putTransactions(
                                        block,
                                        start(block.transactions(), part, count),
                                        start(block.transactions(), part + 1, count),
                                        spent,
                                        pages);
                                if (part == count - 1) {
                                    writes.delete(Column.META, KEY);
                                }
                            })
                    .toList();
        }

        /** Returns the index at which one of {@code count} equal parts of a list starts. */
        private static int start(List<?> list, int part, int count) {
            return Math.toIntExact((long) list.size() * part / count);
        }
    }

    private final Database database;
    private volatile Optional<Entry> waiting = Optional.empty();

    /** The remaining writes of {@link #waiting}, once its first is due. Guarded by this. */
    private final Deque<Consumer<RowWriter>> unwritten = new ArrayDeque<>();

    /** True from before a commit is visible until its block is indexed. */
    private volatile boolean isBehind;

    private final AtomicLong commits = new AtomicLong();
    private volatile Runnable listener = () -> {};

    IndexBacklog(Database database) {
        this.database = database;
    }

    /** Sets the listener that is notified of each pending block. It must not block. */
    void listen(Runnable newListener) {
        listener = newListener;
    }

    /** Writes the index rows that the previous process left pending. */
    void resume(LedgerStore money, long head) {
        database.rows()
                .get(Column.META, KEY)
                .ifPresent(image -> {
                    Block block = money.block(head).orElseThrow();
                    Map<OutPoint, Utxo> spent = money.spentOutputs(head);
                    List<UtxoChange> changes =
                            TransactionEffects.of(block, outpoint -> Optional.ofNullable(spent.get(outpoint)))
                                    .orElseThrow(() ->
                                            database.rows()
                                                    .corrupt("the undo data of block " + head + " are incomplete"));
                    write(
                            new Entry(
                                    block,
                                    changes,
                                    database.rows()
                                            .decode(() -> "the pages of the head", image, IndexBacklog::decodePages)));
                });
    }

    /** Returns the value of {@link #KEY}. */
    static Bytes encodePages(Map<Hash, Long> pages) {
        BincodeWriter out = new BincodeWriter(Long.BYTES + (long) pages.size() * (Hash.LENGTH + Long.BYTES));
        out.u64(pages.size());
        pages.forEach((txid, page) -> out.raw(txid.bytes()).u64(page));
        return out.toBytes();
    }

    private static Map<Hash, Long> decodePages(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        Map<Hash, Long> pages = new HashMap<>();
        in.list(Hash.LENGTH, () -> Map.entry(in.hash(), in.u64()))
                .forEach(page -> pages.put(page.getKey(), page.getValue()));
        in.end();
        return pages;
    }

    /** Runs a write that may leave its last block unindexed. */
    void commit(Supplier<Optional<Entry>> write) {
        betweenCommits(() -> {
            isBehind = true;
            commits.incrementAndGet();
            waiting = write.get();
            isBehind = waiting.isPresent();
        });
        if (isBehind) {
            listener.run();
        }
    }

    /** Indexes the pending block and then runs the work, while no block is committed. */
    void betweenCommits(Runnable work) {
        exclusively(() -> {
            writePending();
            work.run();
        });
    }

    /** Returns the block that is not indexed yet. If there is one, the index has all blocks below it. */
    Optional<Entry> pending() {
        return waiting;
    }

    /** Returns when every block that was visible before the call is indexed. */
    void catchUp() {
        // A commit may read the index, which it has already brought up to date.
        if (isBehind && !Thread.holdsLock(this)) {
            exclusively(this::writePending);
        }
    }

    /** Like {@link RowReader#withSnapshot}, on a snapshot in which the index is complete. */
    <T> T whenIndexed(RowReader rows, Function<RowReader, T> question) {
        Optional<T> answer = Optional.empty();
        while (answer.isEmpty()) {
            long before = commits.get();
            catchUp();
            answer =
                    rows.withSnapshot(
                            now -> commits.get() == before ? Optional.of(question.apply(now)) : Optional.empty());
        }
        return answer.get();
    }

    /** Runs the next write of the pending block's index, and returns false if there is no such block. */
    boolean step() {
        boolean isDue = isBehind;
        if (isDue) {
            exclusively(this::writeNext);
        }
        return isDue;
    }

    private void writePending() {
        do {
            writeNext();
        } while (isBehind);
    }

    private void writeNext() {
        if (waiting.isPresent()) {
            if (unwritten.isEmpty()) {
                unwritten.addAll(waiting.get().writes(new CompactIndex(database.rows())));
            }
            // Removed afterwards, so that a failed write is retried.
            database.write(unwritten.element());
            unwritten.remove();
        }
        if (unwritten.isEmpty()) {
            waiting = Optional.empty();
            isBehind = false;
        }
    }

    private void write(Entry entry) {
        entry.writes(new CompactIndex(database.rows())).forEach(database::write);
    }

    /** Takes the database lock first: readers arrive holding it, and a pending close admits no new holder. */
    private void exclusively(Runnable work) {
        database.whileOpen(() -> {
            synchronized (this) {
                work.run();
            }
            return this;
        });
    }
}

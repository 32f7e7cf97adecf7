package io.timecoin.node.store;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.TransactionEffects;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The index rows of the newest block, while they are not written yet. They are most of a block's rows and no vote needs them,
 * so the event loop leaves them to {@link Housekeeping}. Whoever needs them sooner writes them first: a reader of the index,
 * the next commit, or the next start. Any thread may use it.
 */
final class IndexBacklog {
    /** Transactions from which a block's index is worth a synced write of its own. */
    static final int LEAST_TRANSACTIONS = 16;

    /** The page with the certificate of each transaction of the head. It is there until the head is indexed. */
    static final Bytes KEY = Bytes.utf8("unindexed");

    /** What the index needs of a block. */
    record Entry(Block block, List<UtxoChange> changes, Map<Hash, Long> pages) {
        boolean isLarge() {
            return block.transactions().size() >= LEAST_TRANSACTIONS;
        }

        /** The value of {@link #KEY}. */
        Bytes encodePages() {
            BincodeWriter out = new BincodeWriter();
            return out.list(
                            List.copyOf(pages.entrySet()),
                            page -> out.raw(page.getKey().bytes()).u64(page.getValue()))
                    .toBytes();
        }
    }

    private final Path directory;
    private final Database database;
    private Optional<Entry> waiting = Optional.empty();

    /** From before a commit is visible until its block is indexed. */
    private volatile boolean isBehind;

    private final AtomicLong commits = new AtomicLong();
    private volatile Runnable listener = () -> {};

    IndexBacklog(Path directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** The listener is told of each block that waits, and must not wait itself. */
    void listen(Runnable newListener) {
        listener = newListener;
    }

    /** Writes the rows that a process before has left. */
    void resume(LedgerStore money, long head) {
        database.rows()
                .get(Column.META, KEY)
                .ifPresent(image -> {
                    Block block = money.block(head).orElseThrow();
                    Map<OutPoint, Utxo> spent = money.spentOutputs(head);
                    List<UtxoChange> changes =
                            TransactionEffects.of(
                                            block,
                                            outpoint -> Optional.ofNullable(spent.get(outpoint)))
                                    .orElseThrow(() ->
                                            StoreRefused.corrupt(
                                                    directory,
                                                    "the undo data of block "
                                                            + head
                                                            + " are incomplete"));
                    write(
                            new Entry(
                                    block,
                                    changes,
                                    StoreCodec.decode(
                                            directory,
                                            () -> "the pages of the head",
                                            image,
                                            IndexBacklog::decodePages)));
                });
    }

    private static Map<Hash, Long> decodePages(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        Map<Hash, Long> pages = new HashMap<>();
        in.list(Hash.LENGTH, () -> Map.entry(in.hash(), in.u64()))
                .forEach(page -> pages.put(page.getKey(), page.getValue()));
        in.end();
        return pages;
    }

    /** Makes a write that may leave its last block unindexed. */
    void commit(Supplier<Optional<Entry>> write) {
        exclusively(() -> {
            writeWaiting();
            isBehind = true;
            commits.incrementAndGet();
            waiting = write.get();
            isBehind = waiting.isPresent();
        });
        if (isBehind) {
            listener.run();
        }
    }

    /** Returns when every block that was visible before the call is indexed. */
    void catchUp() {
        // A commit may read the index itself, which it has brought up to date.
        if (isBehind && !Thread.holdsLock(this)) {
            exclusively(this::writeWaiting);
        }
    }

    /** As {@link RowReads#asOfNow}, at a moment when the index is complete. */
    <T> T whenIndexed(RowReads rows, Function<RowReads, T> question) {
        Optional<T> answer = Optional.empty();
        while (answer.isEmpty()) {
            long before = commits.get();
            catchUp();
            answer =
                    rows.asOfNow(now ->
                            commits.get() == before
                                    ? Optional.of(question.apply(now))
                                    : Optional.empty());
        }
        return answer.get();
    }

    private void writeWaiting() {
        waiting.ifPresent(this::write);
        waiting = Optional.empty();
        isBehind = false;
    }

    private void write(Entry entry) {
        database.write(writes -> {
            new CommitWrites(new CompactIndex(directory, database.rows()), writes)
                    .putIndex(entry.block(), entry.changes(), entry.pages());
            writes.delete(Column.META, KEY);
        });
    }

    /** The database first: readers come here while they keep it open, and a close that waits lets no new one in. */
    private void exclusively(Runnable work) {
        database.whileOpen(() -> {
            synchronized (this) {
                work.run();
            }
            return this;
        });
    }
}

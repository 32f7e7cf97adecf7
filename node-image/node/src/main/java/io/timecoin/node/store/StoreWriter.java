package io.timecoin.node.store;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.table.CertificatePageTable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes the event loop's batches to a {@link ChainStore} . */
final class StoreWriter {
    private final Database database;
    private final Journal journal;
    private final CertificatePageTable pages;
    private final IndexBacklog backlog;

    /** The height above the head, once the writing thread has read it. */
    private OptionalLong awaited = OptionalLong.empty();

    /** Guarded by this. */
    private Optional<PreparedCommit> prepared = Optional.empty();

    StoreWriter(Database database, Journal journal, CertificatePageTable pages, IndexBacklog backlog) {
        this.database = database;
        this.journal = journal;
        this.pages = pages;
        this.backlog = backlog;
    }

    /** Writes a batch as one atomic, synced write. */
    void write(ChainStore store, List<Write> batch) {
        if (BatchWriter.last(batch, Write.Commit.class).isEmpty()) {
            var _ = writeRows(store, batch, Optional.empty());
            return;
        }
        backlog.commit(() -> writeRows(store, batch, takePrepared(batch)));
        awaited = OptionalLong.empty();
    }

    private Optional<IndexBacklog.Entry> writeRows(
            ChainStore store, List<Write> batch, Optional<PreparedCommit> begun) {
        return database.whileOpen(() -> {
            try (RowWriter rows = begun.map(PreparedCommit::rows).orElseGet(database::newBatch)) {
                Optional<IndexBacklog.Entry> unindexed = new BatchWriter(database, rows, store).put(batch, begun);
                database.write(rows);
                return unindexed;
            }
        });
    }

    /** See {@link ChainStore#prepareCommit}. */
    Runnable prepareCommit(ChainStore store, Block block, List<UtxoChange> changes) {
        if (journal.unsealedCount() > 0) {
            database.write(writes -> {
                JournalWriter sealing = journalWrites(store, writes);
                sealing.sealAll();
                sealing.finish();
            });
        }
        long evictions = journal.evictions();
        return () ->
                database.whileOpen(() -> {
                    backlog.betweenCommits(() -> writeAhead(store, block));
                    JournalRelease release = new JournalRelease(block, journal, database.rows(), evictions);
                    RowWriter rows = database.newBatch();
                    CommitWriter.putOutputs(rows, block, changes);
                    keep(new PreparedCommit(block.hash(), rows, release));
                    return block;
                });
    }

    /**
     * Stores a block before its commit, whose write is then 4 MB smaller for a full one. The row means nothing without
     * a certificate, and any commit of that height replaces it, so it must not be written after one.
     */
    private void writeAhead(ChainStore store, Block block) {
        if (block.height() > store.height()) {
            database.write(writes -> CommitWriter.putBlock(writes, block));
        }
    }

    private synchronized void keep(PreparedCommit commit) {
        discardPrepared();
        prepared = Optional.of(commit);
    }

    private synchronized Optional<PreparedCommit> takePrepared(List<Write> batch) {
        Optional<PreparedCommit> taken = prepared.filter(commit -> commit.isFor(batch));
        if (taken.isEmpty()) {
            discardPrepared();
        }
        prepared = Optional.empty();
        return taken;
    }

    /** Frees a prepared commit that no write has used. */
    synchronized void discardPrepared() {
        prepared.ifPresent(commit -> commit.rows().close());
        prepared = Optional.empty();
    }

    JournalWriter journalWrites(ChainStore store, RowWriter writes) {
        if (awaited.isEmpty()) {
            awaited = OptionalLong.of(store.indexedHeight().orElseGet(store::height) + 1);
        }
        return new JournalWriter(journal, pages, database.rows(), writes, awaited.getAsLong());
    }
}

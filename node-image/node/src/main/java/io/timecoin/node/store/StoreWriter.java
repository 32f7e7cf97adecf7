package io.timecoin.node.store;

import io.timecoin.node.core.Write;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Writes the event loop's batches to a {@link ChainStore} in its current format, and triggers format migrations. */
final class StoreWriter {
    private final Path directory;
    private final Database database;
    private final Formats formats;
    private final Journal journal;
    private final CertificatePages pages;
    private final IndexBacklog backlog;

    /** Caches the stored format if this process is the writer, since every write needs it. */
    private volatile OptionalInt format = OptionalInt.empty();

    /** The height above the head, once the writing thread has read it. */
    private OptionalLong awaited = OptionalLong.empty();

    StoreWriter(
            Path directory,
            Database database,
            Formats formats,
            Journal journal,
            CertificatePages pages,
            IndexBacklog backlog) {
        this.directory = directory;
        this.database = database;
        this.formats = formats;
        this.journal = journal;
        this.pages = pages;
        this.backlog = backlog;
    }

    /** Caches the format. No other process may change the store from this point. */
    void takeOver() {
        format = OptionalInt.of(Formats.of(directory, database));
    }

    int format() {
        return format.orElseGet(() -> Formats.of(directory, database));
    }

    /** Runs the format migrations that are due. Any thread may call it. */
    void moveOn(Formats.Occasion occasion) {
        if (format() < formats.newest()) {
            formats.moveOn(directory, database, occasion);
            format = OptionalInt.of(Formats.of(directory, database));
        }
    }

    /** Writes a batch as one atomic, synced write. */
    void write(ChainStore store, List<Write> batch) {
        Optional<Write.Commit> last = BatchWrites.last(batch, Write.Commit.class);
        if (last.isEmpty()) {
            var _ = writeRows(store, batch);
            return;
        }
        backlog.commit(() -> writeRows(store, batch));
        awaited = OptionalLong.empty();
        moveOn(new Formats.Occasion.BlockStored(last.get().block().block().header().version()));
    }

    private Optional<IndexBacklog.Entry> writeRows(ChainStore store, List<Write> batch) {
        return database.writeAndReturn(
                writes -> new BatchWrites(directory, database, writes, store, format()).put(batch));
    }

    JournalWrites journalWrites(ChainStore store, RowWrites writes) {
        if (awaited.isEmpty()) {
            awaited = OptionalLong.of(store.indexedHeight().orElseGet(store::height) + 1);
        }
        return new JournalWrites(journal, pages, database.rows(), writes, awaited.getAsLong());
    }
}

package io.timecoin.node.store.table;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/**
 * Indexes block heights by hash, including pruned blocks. Blocks that an older node version stored without this index
 * are added when the store is opened.
 */
public final class BlockHashIndex {
    /** Key of the range of heights that are indexed. */
    private static final Bytes HASHED = Bytes.utf8("hashed");

    /** Blocks per batch; a certificate takes a few kilobytes at most. */
    private static final int PAGE = 1_000;

    private final Database database;

    public BlockHashIndex(Database database) {
        this.database = database;
    }

    public static void put(RowWriter writes, CommitCertificate certificate) {
        put(writes, certificate.block().bytes(), StoreCodec.key(certificate.height()));
    }

    private static void put(RowWriter writes, Bytes hash, Bytes height) {
        writes.put(Column.HASHES, hash, height);
    }

    /** Records that all blocks of the store are indexed. */
    public static void putRange(RowWriter writes, long begins, long head) {
        writes.put(Column.META, HASHED, range(begins, head));
    }

    /** Forces the next {@link #indexMissing} to rebuild the index. */
    public static void invalidate(RowWriter writes) {
        writes.delete(Column.META, HASHED);
    }

    private static Bytes range(long begins, long head) {
        return StoreCodec.key(begins).concat(StoreCodec.key(head));
    }

    public Optional<Long> height(Hash block) {
        return database.rows().get(Column.HASHES, block.bytes()).map(StoreCodec::toHeight);
    }

    /**
     * Indexes the missing blocks. The first run indexes all of them, in about a second per 100,000, and continues after
     * an interruption.
     *
     * @param progress receives the fraction of the heights that are indexed, unless nothing is missing
     */
    public void indexMissing(long begins, long head, DoubleConsumer progress) {
        Optional<Bytes> hashed = database.rows().get(Column.META, HASHED);
        if (hashed.equals(Optional.of(range(begins, head)))) {
            return;
        }
        Bytes from =
                hashed.filter(range -> range.startsWith(StoreCodec.key(begins)))
                        .map(range -> LedgerCodec.after(range.slice(Long.BYTES, range.length())))
                        .orElse(Bytes.EMPTY);
        database.rows()
                .pages(Column.CERTIFICATES, from, PAGE)
                .forEach(page -> {
                    progress.accept(StoreCodec.toHeight(page.getFirst().key()) / (head + 1.0));
                    index(begins, page);
                });
        database.write(writes -> putRange(writes, begins, head));
    }

    private void index(long begins, List<Database.Row> certificates) {
        database.write(writes -> {
            certificates.forEach(row -> put(writes, StoreCodec.blockOf(row.value()).bytes(), row.key()));
            putRange(writes, begins, StoreCodec.toHeight(certificates.getLast().key()));
        });
    }
}

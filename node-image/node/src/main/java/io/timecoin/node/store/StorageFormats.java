package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.error.StoreException;
import java.nio.file.Path;
import java.util.List;

/**
 * Defines the storage formats that this node version supports, and the migrations between them.
 *
 * <p>A new version keeps the format that it finds, so that it can be rolled back. It migrates only once a rollback is
 * ruled out (data.md, Storage format upgrades), with one atomic batch per step: a crash leaves one format or the other.
 * Longer work is left to {@link Housekeeping}. A new column needs no new format: opening adds missing columns and keeps
 * unknown ones.
 */
public final class StorageFormats {
    public static final Bytes KEY = Bytes.utf8("format");

    /**
     * Set in the stored number during and after a recovery. Release 1.0.0, which would vote again, then refuses the
     * store.
     */
    private static final int RECOVERY_FLAG = 1 << 16;

    /** The supported formats. Format 2 adds the {@link Journal}, certificate pages and {@link CompactIndex}. */
    public static final StorageFormats KNOWN = new StorageFormats(1, List.of(IndexMigration.BEGIN));

    /** An event that may trigger a migration. */
    sealed interface Trigger {
        record RolloutComplete() implements Trigger {}

        /** A block of the rule set with this number was just stored. */
        record BlockStored(int rules) implements Trigger {}
    }

    /** Converts the data of one format to the next. */
    interface Migration {
        /**
         * Adds the migration's changes to its batch.
         *
         * @param from the database before the migration
         */
        void migrate(Database from, RowWriter writes);

        /** Whether the event rules out a rollback to versions that cannot read the next format. */
        default boolean isDue(Trigger trigger) {
            return trigger instanceof Trigger.RolloutComplete;
        }
    }

    private final int oldest;
    private final List<Migration> migrations;

    /** Takes the migrations in order, beginning with the one from the oldest format. */
    StorageFormats(int oldest, List<Migration> migrations) {
        this.oldest = oldest;
        this.migrations = List.copyOf(migrations);
    }

    /** Returns the format of a new store: the oldest, so that a rollback to the previous version is possible. */
    public int oldest() {
        return oldest;
    }

    int newest() {
        return oldest + migrations.size();
    }

    static boolean hasJournal(int format) {
        return format >= 2;
    }

    static int of(Path directory, Database database) {
        return StoreCodec.toFormat(StoreFiles.meta(directory, database, KEY, StoreCodec.FORMAT_LENGTH))
                & ~RECOVERY_FLAG;
    }

    /** Sets or clears {@link #RECOVERY_FLAG}. */
    static void markRecovery(Database database, RowWriter writes, boolean marked) {
        int format = StoreCodec.toFormat(database.rows().get(Column.META, KEY).orElseThrow());
        writes.put(Column.META, KEY, StoreCodec.ofFormat(marked ? format | RECOVERY_FLAG : format & ~RECOVERY_FLAG));
    }

    /** Rejects a store whose format this version cannot read. */
    public void check(Path directory, Database database) {
        int found = of(directory, database);
        if (found > newest()) {
            throw StoreException.newerFormat(directory, found, newest(), StoreFiles.finalVersion(database));
        }
        if (found < oldest) {
            throw StoreException.olderFormat(directory, found, oldest);
        }
    }

    /** Runs every migration that is due, in order. */
    void migrateIfDue(Path directory, Database database, Trigger trigger) {
        for (int at = of(directory, database); at < newest() && migrations.get(at - oldest).isDue(trigger); at++) {
            Migration step = migrations.get(at - oldest);
            Bytes next = StoreCodec.ofFormat(at + 1);
            database.write(writes -> {
                step.migrate(database, writes);
                writes.put(Column.META, KEY, next);
            });
        }
    }
}

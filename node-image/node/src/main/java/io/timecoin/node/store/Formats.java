package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import java.nio.file.Path;
import java.util.List;

/**
 * The formats of stored data that this version of the node can use, and how each becomes the next.
 *
 * <p>A new version goes on with the format that it finds, so that the version before can come back. It moves the data
 * on only when that is over (data.md, Storage format upgrades), one atomic batch for
 * each step: a crash leaves one format or the other. What takes longer is left to {@link Housekeeping}.
 * A new column needs no new format: opening adds what is missing and
 * keeps what is unknown.
 */
final class Formats {
    static final Bytes KEY = Bytes.utf8("format");

    /** Set in the stored number during and after a recovery. Release 1.0.0, which would vote again, then refuses the store. */
    private static final int RECOVERY_FLAG = 1 << 16;

    /** The formats of this version. Format 2 has the {@link Journal}, pages of certificates and the {@link CompactIndex}. */
    static final Formats KNOWN = new Formats(1, List.of(IndexMigration.BEGIN));

    /** What may make a migration due. */
    sealed interface Occasion {
        record RolloutComplete() implements Occasion {}

        /** A block of the rule set with this number was just stored. */
        record BlockStored(int rules) implements Occasion {}
    }

    /** Rewrites the data of one format as the next wants them. */
    interface Migration {
        /**
         * Adds what the step changes to its batch.
         *
         * @param from the data as they are
         */
        void migrate(Database from, RowWrites writes);

        /** Whether the versions that cannot read the next format will not come back. */
        default boolean isDue(Occasion occasion) {
            return occasion instanceof Occasion.RolloutComplete;
        }
    }

    private final int oldest;
    private final List<Migration> migrations;

    /** @param migrations the first makes the second format of the oldest, and so on */
    Formats(int oldest, List<Migration> migrations) {
        this.oldest = oldest;
        this.migrations = List.copyOf(migrations);
    }

    /** The one that a new store has: nothing stands in the way of going back to the version before. */
    int oldest() {
        return oldest;
    }

    int newest() {
        return oldest + migrations.size();
    }

    static boolean hasJournal(int format) {
        return format >= 2;
    }

    static int of(Path directory, Database database) {
        return StoreCodec.toFormat(
                        StoreFiles.meta(directory, database, KEY, StoreCodec.FORMAT_LENGTH))
                & ~RECOVERY_FLAG;
    }

    /** Sets or clears {@link #RECOVERY_FLAG}. */
    static void markRecovery(Database database, RowWrites writes, boolean marked) {
        int format = StoreCodec.toFormat(database.rows().get(Column.META, KEY).orElseThrow());
        writes.put(
                Column.META,
                KEY,
                StoreCodec.ofFormat(marked ? format | RECOVERY_FLAG : format & ~RECOVERY_FLAG));
    }

    /** Refuses data that this version cannot read. */
    void check(Path directory, Database database) {
        int found = of(directory, database);
        if (found > newest()) {
            throw StoreRefused.newerFormat(
                    directory, found, newest(), StoreFiles.finalVersion(database));
        }
        if (found < oldest) {
            throw StoreRefused.olderFormat(directory, found, oldest);
        }
    }

    /** Brings the data to the newest format that is due, step by step. */
    void moveOn(Path directory, Database database, Occasion occasion) {
        for (int at = of(directory, database);
                at < newest() && migrations.get(at - oldest).isDue(occasion);
                at++) {
            Migration step = migrations.get(at - oldest);
            Bytes next = StoreCodec.ofFormat(at + 1);
            database.write(writes -> {
                step.migrate(database, writes);
                writes.put(Column.META, KEY, next);
            });
        }
    }
}

package io.timecoin.node.store;

import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** Runs the background work of {@link Housekeeping} synchronously. */
public final class Housework {
    private Housework() {}

    public static void prune(ChainStore store, long below) {
        finish(() -> store.pruneStep(below));
    }

    /** Deletes the membership changes among the pruned blocks of a closed store, as releases before 1.5.0 did. */
    public static void loseChanges(Path directory) {
        try (Database database = Database.open(directory.resolve("chain"))) {
            long lowest = ChainStore.wrap(directory, database).lowest();
            database.write(writes -> writes.deleteRange(Column.BLOCKS, StoreCodec.key(1), StoreCodec.key(lowest)));
        }
    }

    public static void migrate(ChainStore store) {
        finish(store::migrateStep);
    }

    public static boolean isMigrated(ChainStore store) {
        return !store.isMigrating();
    }

    private static void finish(BooleanSupplier step) {
        boolean more = true;
        while (more) {
            more = step.getAsBoolean();
        }
    }
}

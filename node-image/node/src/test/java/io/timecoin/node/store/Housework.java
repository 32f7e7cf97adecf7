package io.timecoin.node.store;

import io.timecoin.node.chain.RuleSet;
import java.util.function.BooleanSupplier;

/** Runs the background work of {@link Housekeeping} synchronously. */
public final class Housework {
    private Housework() {}

    public static void prune(ChainStore store, long below) {
        finish(() -> store.pruneStep(below));
    }

    static void beginMigration(ChainStore store) {
        store.writer().migrateIfDue(new StorageFormats.Trigger.BlockStored(RuleSet.THIRD.number()));
    }

    public static void migrate(ChainStore store) {
        beginMigration(store);
        finish(store::migrateStep);
    }

    private static void finish(BooleanSupplier step) {
        boolean more = true;
        while (more) {
            more = step.getAsBoolean();
        }
    }
}

package io.timecoin.node.store;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.error.StoreException;
import java.nio.file.Path;

/**
 * Defines the storage formats that this node version reads. Opening a store of format 1 begins its {@link
 * IndexMigration}. A new column needs no new format: opening adds missing columns and keeps unknown ones.
 */
public final class StorageFormats {
    public static final Bytes KEY = Bytes.utf8("format");

    /** Format 2 adds the {@link Journal}, certificate pages and {@link CompactIndex}. */
    public static final int WITH_JOURNAL = 2;

    /**
     * Format 3 adds the rows of rule set 4. A store gets it only with a block of that rule set, so that release 1.6.0
     * opens it until then, and afterwards does not take it for damaged.
     */
    public static final int NEWEST = 3;

    /** Releases up to 1.6.0 set this in the stored number during and after a recovery. */
    private static final int RECOVERY_FLAG = 1 << 16;

    private StorageFormats() {}

    static int of(Path directory, Database database) {
        return StoreCodec.toFormat(StoreFiles.meta(directory, database, KEY, StoreCodec.FORMAT_LENGTH))
                & ~RECOVERY_FLAG;
    }

    /** Whether a store with this block must have the format {@link #NEWEST}. */
    static boolean needsNewest(Block block) {
        return RuleSet.of(block.header()).filter(RuleSet::hasClaims).isPresent();
    }

    /** Returns the row that marks a store as holding rows of rule set 4. */
    static SigningState.Entry withClaims() {
        return new SigningState.Entry(Column.META, KEY, StoreCodec.ofFormat(NEWEST));
    }

    /** Rejects a store whose format this version cannot read. */
    public static void check(Path directory, Database database) {
        int found = of(directory, database);
        if (found > NEWEST) {
            throw StoreException.newerFormat(directory, found, NEWEST, StoreFiles.finalVersion(database));
        }
        if (found < 1) {
            throw StoreException.corrupt(directory, "it has format " + found + ", which no version writes");
        }
    }
}

package io.timecoin.node.store.backup;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.error.StoreException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/** Describes a backup in an {@link Archive} by its genesis and its newest block. */
record ArchivedBackup(Path directory, Hash genesis, long height, Hash head) {
    /** Orders by height, because the timestamp in a name may come from a wrong clock. */
    static final Comparator<ArchivedBackup> NEWEST_FIRST =
            Comparator.comparingLong(ArchivedBackup::height)
                    .thenComparing(backup -> backup.directory().getFileName())
                    .reversed();

    /** Reads a backup's genesis and head; throws {@link StoreException} if it is damaged. */
    static ArchivedBackup read(Path directory) {
        try (Database database = StoreFiles.openForReading(directory)) {
            ChainStore store = ChainStore.wrap(directory, database);
            ChainState head = store.head().orElseThrow(() -> StoreException.corrupt(directory, "it has no block"));
            Hash genesis = StoreFiles.genesis(directory, database);
            // Otherwise one wrong row would make a restore pass over this backup.
            if (!hasBlock(store, 0, genesis) || !hasBlock(store, head.height(), head.hash())) {
                throw StoreException.corrupt(directory, "its genesis or head differs from its blocks");
            }
            return new ArchivedBackup(directory, genesis, head.height(), head.hash());
        } catch (IllegalArgumentException e) {
            throw StoreException.corrupt(directory, "a row is malformed: " + e.getMessage(), e);
        }
    }

    private static boolean hasBlock(ChainStore store, long height, Hash hash) {
        return store.certificate(height).map(CommitCertificate::block).equals(Optional.of(hash));
    }

    /** Writes the hash of every block, in order of height; zeros for a block whose certificate is not stored. */
    void writeBlockHashes(Path file) throws IOException {
        try (Database database = StoreFiles.openForReading(directory);
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            ChainStore store = ChainStore.wrap(directory, database);
            for (long below = 0; below < height; below++) {
                Hash hash = store.certificate(below).map(CommitCertificate::block).orElse(Hash.ZERO);
                out.write(hash.bytes().toArray());
            }
            out.write(head.bytes().toArray());
        }
    }

    /** Whether the two have different blocks at one height, as backups from before and after a rewind may. */
    boolean conflictsWith(ArchivedBackup other) {
        if (height < other.height) {
            return other.conflictsWith(this);
        }
        try (Database database = StoreFiles.openForReading(directory)) {
            return ChainStore.wrap(directory, database)
                    .certificate(other.height)
                    .map(CommitCertificate::block)
                    .filter(block -> !block.equals(other.head))
                    .isPresent();
        }
    }
}

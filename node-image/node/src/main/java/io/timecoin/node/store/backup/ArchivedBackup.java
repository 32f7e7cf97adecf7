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
            ChainState head =
                    ChainStore.wrap(directory, database)
                            .head()
                            .orElseThrow(
                                    () -> StoreException.corrupt(directory, "it has no block"));
            return new ArchivedBackup(
                    directory, StoreFiles.genesis(directory, database), head.height(), head.hash());
        }
    }

    /** Writes the hash of every block, in order of height; zeros for a block whose certificate is not stored. */
    void writeBlockHashes(Path file) throws IOException {
        try (Database database = StoreFiles.openForReading(directory);
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            ChainStore store = ChainStore.wrap(directory, database);
            for (long below = 0; below < height; below++) {
                Hash hash =
                        store.certificate(below).map(CommitCertificate::block).orElse(Hash.ZERO);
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

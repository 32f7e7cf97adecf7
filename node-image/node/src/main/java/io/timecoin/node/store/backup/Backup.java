package io.timecoin.node.store.backup;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.recovery.PendingRewind;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ChainVerifier;
import io.timecoin.node.store.JournalWriter;
import io.timecoin.node.store.SigningState;
import io.timecoin.node.store.StorageFormats;
import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.StoreIdentity;
import io.timecoin.node.store.StoredState;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.DirectoryLock;
import io.timecoin.node.store.error.StoreException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Creates and restores backups of a chain. A backup never contains the key's signing state, which would be stale after
 * a restore and could cause double-signing. A restored node keeps its own signing state, or else waits and abstains
 * like a node that lost its disk (consensus.md, Blocks).
 */
public final class Backup {
    private Backup() {}

    /**
     * Copies the store to another directory and verifies the copy. The node may be running.
     *
     * @param target a directory that holds no backup
     * @return the number of heights in the copy
     */
    public static long create(Path directory, Path target, StoreIdentity identity) {
        try (DirectoryLock _ = DirectoryLock.acquire(target);
                Database source = StoreFiles.openForReading(directory)) {
            if (StoreFiles.exists(target)) {
                throw StoreException.backupExists(target);
            }
            StorageFormats.KNOWN.check(directory, source);
            StoreFiles.checkGenesis(directory, source, identity.genesis().hash());
            source.copyTo(StoreFiles.prepareStaging(target), Column.CONSENSUS);
            long heights = verifyUnfinished(target);
            StoreFiles.promoteStaging(target);
            return heights;
        }
    }

    /**
     * Restores a backup into the data directory of a stopped node, which may have a different key. An existing store is
     * moved aside, and its signing state is carried over.
     *
     * @param verifier verifies that the backup is of the network's chain
     * @param forgetVotes continue even if the signing state is unreadable
     * @return the new location of the old store, if there was one
     */
    public static Optional<Path> restore(
            Path backup,
            Path directory,
            StoreIdentity identity,
            ChainVerifier verifier,
            boolean forgetVotes) {
        try (DirectoryLock _ = DirectoryLock.acquire(directory);
                Database source = StoreFiles.openForReading(backup)) {
            StorageFormats.KNOWN.check(backup, source);
            StoreFiles.checkGenesis(backup, source, identity.genesis().hash());
            SigningState kept =
                    StoreFiles.signingStateToKeep(directory, identity.genesis(), forgetVotes);
            Path unfinished = StoreFiles.prepareStaging(directory);
            source.copyTo(unfinished, Column.CONSENSUS);
            try (Database copy = Database.open(unfinished)) {
                // Otherwise the locks in the copy's journal would hide this key's locks.
                JournalWriter.empty(copy);
                StoreFiles.assignKey(copy, identity.key(), kept);
            }
            verifyUnfinished(directory, verifier);
            return StoreFiles.replaceWithStaging(directory);
        }
    }

    /**
     * Declares that the key has signed and approved nothing beyond this store, so that it votes for a rewind block
     * immediately. Otherwise masternodes that all start from a backup would wait for each other's blocks (backups.md, Rewind a chain).
     *
     * @return the height from which the chain continues
     */
    public static long rewind(Path directory, StoreIdentity identity) {
        try (ChainStore store = ChainStore.open(directory, identity)) {
            StoredState state = store.load();
            long height = state.head().map(ChainState::height).orElse(0L);
            ConsensusRecord decided = ConsensusRecord.committed(height);
            store.write(
                    List.of(
                            new Write.SaveRecord(decided.toBytes()),
                            new Write.Abstain(0),
                            new Write.RepairChecked(false),
                            new Write.SaveRewind(Optional.of(PendingRewind.declaredAt(height))),
                            new Write.Adopted(
                                    state.membership().map(Membership::number).orElse(0L))));
            return height;
        }
    }

    private static void verifyUnfinished(Path directory, ChainVerifier verifier) {
        verifyUnfinished(directory);
        try (Database copy = Database.open(StoreFiles.stagingPath(directory))) {
            ChainStore.wrap(directory, copy).verifyCertified(verifier);
        }
    }

    private static long verifyUnfinished(Path directory) {
        try (Database copy = Database.open(StoreFiles.stagingPath(directory))) {
            return ChainStore.wrap(directory, copy).verify();
        }
    }
}

package io.timecoin.node.store;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusStep;
import io.timecoin.node.core.Write;
import io.timecoin.node.masternode.Membership;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Copies of a chain. What a key has signed is never in one: put back later it would be out of date, and the key could
 * sign twice. A node that starts from a copy waits and abstains as one does that has lost its disk (consensus.md,
 * Blocks), or keeps what its own data tell.
 */
public final class Backup {
    private Backup() {}

    /**
     * Copies the data to a directory of its own, also while the node runs, and reads the copy through.
     *
     * @param target a directory without a backup in it
     * @return how many heights the copy has
     */
    public static long create(Path directory, Path target, StoreIdentity identity) {
        try (DirectoryLock _ = DirectoryLock.take(target);
                Database source = StoreFiles.openToRead(directory)) {
            if (StoreFiles.exists(target)) {
                throw StoreRefused.inTheWay(target);
            }
            Formats.KNOWN.check(directory, source);
            StoreFiles.checkGenesis(directory, source, identity.genesis().hash());
            source.copyTo(StoreFiles.unfinished(target), Column.CONSENSUS);
            long heights = verifyUnfinished(target);
            StoreFiles.finish(target);
            return heights;
        }
    }

    /**
     * Makes a copy the data of a stopped node, which may have another key. Data that are there are set aside, and what
     * the key has signed is taken over from them.
     *
     * @param proof what makes the copy believable
     * @param forgetVotes goes on even if that cannot be read
     * @return where the old data are, if there were any
     */
    public static Optional<Path> restore(
            Path backup,
            Path directory,
            StoreIdentity identity,
            CopyProof proof,
            boolean forgetVotes) {
        try (DirectoryLock _ = DirectoryLock.take(directory);
                Database source = StoreFiles.openToRead(backup)) {
            Formats.KNOWN.check(backup, source);
            StoreFiles.checkGenesis(backup, source, identity.genesis().hash());
            boolean replaces = StoreFiles.exists(directory);
            List<StoreFiles.Promise> promises =
                    replaces ? StoreFiles.promisesOf(directory, forgetVotes) : List.of();
            Path unfinished = StoreFiles.unfinished(directory);
            source.copyTo(unfinished, Column.CONSENSUS);
            try (Database copy = Database.open(unfinished)) {
                // Or the locks in the copy's journal would hide those of this key.
                JournalWrites.empty(directory, copy);
                StoreFiles.handOver(copy, identity.key(), promises);
            }
            verifyUnfinished(directory, proof);
            Optional<Path> aside =
                    replaces ? Optional.of(StoreFiles.setAside(directory)) : Optional.empty();
            StoreFiles.finish(directory);
            return aside;
        }
    }

    /**
     * Declares that the key has signed and approved nothing beyond these data, so that it signs at once. Where all masternodes
     * begin with a backup, each would else wait for the blocks of the others (backups.md, Rewind a chain).
     *
     * @return the height from which the chain goes on
     */
    public static long rewind(Path directory, StoreIdentity identity) {
        try (ChainStore store = ChainStore.open(directory, identity)) {
            StoredState state = store.load();
            long height = state.head().map(ChainState::height).orElse(0L);
            ConsensusRecord decided =
                    new ConsensusRecord(
                            height,
                            0,
                            ConsensusStep.COMMIT,
                            Optional.empty(),
                            Optional.empty(),
                            List.of(),
                            List.of(),
                            List.of());
            store.write(
                    List.of(
                            new Write.KeepRecord(decided.toBytes()),
                            new Write.Abstain(0),
                            new Write.Adopted(
                                    state.membership().map(Membership::number).orElse(0L))));
            return height;
        }
    }

    private static void verifyUnfinished(Path directory, CopyProof proof) {
        verifyUnfinished(directory);
        try (Database copy = Database.open(StoreFiles.unfinishedPlace(directory))) {
            ChainStore.in(directory, copy).prove(proof);
        }
    }

    private static long verifyUnfinished(Path directory) {
        try (Database copy = Database.open(StoreFiles.unfinishedPlace(directory))) {
            return ChainStore.in(directory, copy).verify();
        }
    }
}

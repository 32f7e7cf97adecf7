package io.timecoin.node.store.backup;

import static io.timecoin.node.store.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ChainVerifier;
import io.timecoin.node.store.Directories;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.StoreIdentity;
import io.timecoin.node.store.StoreSummary;
import io.timecoin.node.store.StoredState;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.DirectoryLock;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.verify.CopyVerdict;
import io.timecoin.node.sync.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    private static final ConsensusRecord RECORD = TestChain.record(4);

    @TempDir private static Path prepared;

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    private Path data() {
        return directory.resolve("data");
    }

    private Path backup() {
        return directory.resolve("backup");
    }

    @BeforeAll
    static void prepare() {
        TestChain chain = new TestChain();
        Path data = prepared.resolve("data");
        try (ChainStore store = ChainStore.open(data, chain.identity())) {
            chain.write(store, 3, RECORD);
        }
        Backup.create(data, prepared.resolve("backup"), chain.proof(), ProgressListener.NONE);
    }

    private void haveThreeBlocksAndTheirBackup() {
        Directories.copy(prepared, directory);
        IntStream.range(0, 3).forEach(_ -> chain.next());
    }

    private ChainStore openWith(int blocks) {
        ChainStore store = ChainStore.open(data(), chain.identity());
        chain.write(store, blocks, RECORD);
        return store;
    }

    @Test
    void aRunningNodeIsCopiedAndGoesOn() {
        try (ChainStore running = openWith(4)) {
            assertThat(Backup.create(data(), backup(), chain.proof(), ProgressListener.NONE))
                    .isEqualTo(new CopyVerdict.Verified(4));
            StoredState then = new StoredState(Optional.of(chain.head()), Optional.empty(), Optional.empty());
            chain.write(running, 2, RECORD);

            assertThat(running.verify()).isEqualTo(6);
            try (ChainStore copy = ChainStore.open(backup(), chain.identity())) {
                assertThat(copy.load()).as("without what the key has signed").isEqualTo(then);
                assertThat(copy.ledger().find(anOutput().outpoint())).contains(anOutput());
            }
        }
    }

    private Utxo anOutput() {
        return chain.commits().get(1).changes().getFirst().utxo();
    }

    @Test
    void aRestoredNodeGoesOnFromTheCopyAndKnowsWhatItsKeyHasSigned() {
        haveThreeBlocksAndTheirBackup();
        StoredState then = new StoredState(Optional.of(chain.head()), Optional.empty(), Optional.of(RECORD));
        try (ChainStore later = ChainStore.open(data(), chain.identity())) {
            chain.write(later, 2, RECORD);
        }

        Path aside =
                Backup.restore(backup(), data(), chain.identity(), chain.proof(), false, ProgressListener.NONE)
                        .aside()
                        .orElseThrow();

        assertThat(aside).isNotEmptyDirectory();
        try (ChainStore store = ChainStore.open(data(), chain.identity())) {
            assertThat(store.load()).isEqualTo(then);
        }
    }

    @Test
    void anotherMasternodeMayBeginWithTheCopy() {
        haveThreeBlocksAndTheirBackup();
        StoreIdentity other =
                new StoreIdentity(chain.identity().genesis(), new PublicKey(Bytes.fromHex("33".repeat(32))));
        Path elsewhere = directory.resolve("elsewhere");

        assertThat(Backup.restore(backup(), elsewhere, other, chain.proof(), false, ProgressListener.NONE).aside())
                .isEmpty();

        try (ChainStore store = ChainStore.open(elsewhere, other)) {
            assertThat(store.load())
                    .isEqualTo(new StoredState(Optional.of(chain.head()), Optional.empty(), Optional.empty()));
        }
    }

    @Test
    void aCopyThatTheMasternodesHaveNotCertifiedIsRefused() {
        haveThreeBlocksAndTheirBackup();
        ChainVerifier nobodySigned = chain.proof((_, _, _) -> false, Optional.empty());

        assertRefused(
                StoreException.Reason.NOT_TRUSTED,
                () -> Backup.restore(backup(), data(), chain.identity(), nobodySigned, false, ProgressListener.NONE));
    }

    @Test
    void aCopyWithOtherOutputsThanItsHeadIsRefused() {
        haveThreeBlocksAndTheirBackup();
        try (Database copy = Database.open(backup().resolve("chain"))) {
            copy.write(writes -> writes.delete(Column.UTXOS, Bincode.encode(anOutput().outpoint())));
        }

        assertRefused(
                StoreException.Reason.CORRUPT,
                () -> Backup.restore(backup(), data(), chain.identity(), chain.proof(), false, ProgressListener.NONE));
    }

    @Test
    void aCopyWithoutTheTrustedBlockIsRefused() {
        haveThreeBlocksAndTheirBackup();
        Hash second = chain.commits().get(2).block().block().hash();

        ChainVerifier right = chain.proof(Optional.of(new Checkpoint(2, second)));
        Backup.restore(backup(), data(), chain.identity(), right, false, ProgressListener.NONE);
        ChainVerifier wrong = chain.proof(Optional.of(new Checkpoint(1, second)));
        assertRefused(
                StoreException.Reason.NOT_TRUSTED,
                () -> Backup.restore(backup(), data(), chain.identity(), wrong, false, ProgressListener.NONE));
        ChainVerifier later = chain.proof(Optional.of(new Checkpoint(3, second)));
        assertThatThrownBy(
                        () -> Backup.restore(backup(), data(), chain.identity(), later, false, ProgressListener.NONE))
                .hasMessageContaining("it ends at block 2, below the trusted block 3");
    }

    @Test
    void aBackupIsNeverOverwritten() {
        haveThreeBlocksAndTheirBackup();

        assertRefused(
                StoreException.Reason.NOT_WRITABLE,
                () -> Backup.create(data(), backup(), chain.proof(), ProgressListener.NONE));
    }

    @Test
    void nothingIsCopiedFromWhereThereIsNothing() {
        assertRefused(
                StoreException.Reason.NOT_WRITABLE,
                () -> Backup.create(data(), backup(), chain.proof(), ProgressListener.NONE));
        assertRefused(
                StoreException.Reason.NOT_WRITABLE,
                () -> Backup.restore(backup(), data(), chain.identity(), chain.proof(), false, ProgressListener.NONE));
    }

    @Test
    void aRunningNodesDataAreNotReplaced() {
        haveThreeBlocksAndTheirBackup();
        try (ChainStore running = ChainStore.open(data(), chain.identity())) {
            assertRefused(
                    StoreException.Reason.IN_USE,
                    () ->
                            Backup.restore(
                                    backup(), data(), chain.identity(), chain.proof(), false, ProgressListener.NONE));
            assertThat(running.verify()).isEqualTo(3);
        }
    }

    @Test
    void theCopyOfAnotherNetworkIsRefusedAndTheDataStay() {
        haveThreeBlocksAndTheirBackup();
        StoreIdentity foreign = new StoreIdentity(new TestChain("another").genesis(), chain.identity().key());

        assertRefused(
                StoreException.Reason.FOREIGN_GENESIS,
                () -> Backup.restore(backup(), data(), foreign, chain.proof(), false, ProgressListener.NONE));

        try (ChainStore store = ChainStore.open(data(), chain.identity())) {
            assertThat(store.verify()).isEqualTo(3);
        }
    }

    @Test
    void aDamagedCopyIsRefusedAndTheDataStay() throws IOException {
        haveThreeBlocksAndTheirBackup();
        for (Path file : files(backup().resolve("chain"), ".sst")) {
            byte[] content = Files.readAllBytes(file);
            content[content.length / 4] ^= 1;
            Files.write(file, content);
        }

        assertRefused(
                StoreException.Reason.CORRUPT,
                () -> Backup.restore(backup(), data(), chain.identity(), chain.proof(), false, ProgressListener.NONE));

        try (ChainStore store = ChainStore.open(data(), chain.identity())) {
            assertThat(store.verify()).isEqualTo(3);
        }
    }

    @Test
    void votesThatCannotBeReadAreOnlyForgottenOnRequest() throws IOException {
        haveThreeBlocksAndTheirBackup();
        Files.delete(data().resolve("chain/CURRENT"));

        assertRefused(
                StoreException.Reason.CORRUPT,
                () -> Backup.restore(backup(), data(), chain.identity(), chain.proof(), false, ProgressListener.NONE));
        Backup.restore(backup(), data(), chain.identity(), chain.proof(), true, ProgressListener.NONE);

        try (ChainStore store = ChainStore.open(data(), chain.identity())) {
            assertThat(store.load().head()).contains(chain.head());
        }
    }

    @Test
    void whatAnInterruptedCopyLeftIsNoBackup() throws IOException {
        openWith(2).close();
        DirectoryLock.acquire(backup()).close();
        Files.createDirectories(backup().resolve("chain.new"));
        Files.writeString(backup().resolve("chain.new/CURRENT"), "half");

        assertThat(Backup.create(data(), backup(), chain.proof(), ProgressListener.NONE))
                .isEqualTo(new CopyVerdict.Verified(2));
    }

    @Test
    void aDirectoryIsDescribedWhileANodeUsesIt() {
        try (ChainStore running = openWith(3)) {
            running.finalizeVersion("1.0.0");

            StoreSummary summary = StoreSummary.read(data());

            assertThat(summary.head()).contains(chain.head());
            assertThat(summary.finalVersion()).contains("1.0.0");
            assertThat(summary.key()).isEqualTo(chain.identity().key());
            assertThat(summary.consensusRecord()).contains(RECORD);
            assertThat(summary.fileBytes()).containsKeys("blocks", "certificates", "utxos");
        }
    }

    private static List<Path> files(Path place, String ending) throws IOException {
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}

package io.timecoin.node.store.backup;

import static io.timecoin.node.store.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ChainVerifier;
import io.timecoin.node.store.Directories;
import io.timecoin.node.store.Housework;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.StoreIdentity;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.db.DamagedStore;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.sync.Checkpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTest {
    private static final OptionalLong NEWEST = OptionalLong.empty();
    private static final int CHECKSUM = 32;

    /** A store of {@link #fourBlocks} and its snapshot. */
    @TempDir private static Path prepared;

    @TempDir private Path directory;

    private final TestChain chain = fourBlocks();

    private Path data() {
        return directory.resolve("data");
    }

    private Path file() {
        return directory.resolve("snapshot");
    }

    private Path elsewhere() {
        return directory.resolve("elsewhere");
    }

    private StoreIdentity other() {
        return new StoreIdentity(chain.identity().genesis(), new PublicKey(Bytes.fromHex("33".repeat(32))));
    }

    /** The last block spends the second block's reward. */
    private static TestChain fourBlocks() {
        TestChain chain = new TestChain();
        IntStream.range(0, 3).forEach(_ -> chain.next());
        chain.nextSpending(reward(chain, 1));
        return chain;
    }

    @BeforeAll
    static void prepare() {
        TestChain chain = fourBlocks();
        Path data = prepared.resolve("data");
        try (ChainStore store = ChainStore.open(data, chain.identity())) {
            chain.commits().forEach(commit -> store.write(List.of(commit)));
        }
        Snapshot.export(data, prepared.resolve("snapshot"), chain.genesis(), NEWEST, ProgressListener.NONE);
    }

    private void haveStore() {
        Directories.copy(prepared.resolve("data"), data());
    }

    private void haveStoreAndSnapshot() {
        Directories.copy(prepared, directory);
    }

    /** Returns a running store whose blocks are still in its log. */
    private ChainStore written() {
        ChainStore store = ChainStore.open(data(), chain.identity());
        chain.commits().forEach(commit -> store.write(List.of(commit)));
        return store;
    }

    private Utxo reward(int height) {
        return reward(chain, height);
    }

    private static Utxo reward(TestChain chain, int height) {
        Transaction coinbase = chain.commits().get(height).block().block().transactions().getFirst();
        return Utxo.createdBy(coinbase).getFirst();
    }

    private void restore(ChainVerifier verifier) {
        Snapshot.restore(file(), elsewhere(), other(), verifier, false, ProgressListener.NONE);
    }

    private void assertNothingBegun() {
        assertThat(elsewhere().resolve("chain")).doesNotExist();
        assertThat(elsewhere().resolve("chain.new")).doesNotExist();
    }

    @Test
    void aNodeBeginsWithTheSnapshotOfARunningOne() {
        try (ChainStore running = written()) {
            Snapshot.Summary made = Snapshot.export(data(), file(), chain.genesis(), NEWEST, ProgressListener.NONE);

            assertThat(made).isEqualTo(new Snapshot.Summary(3, chain.head().hash(), chain.head().utxo().digest(), 4));
            assertThat(Snapshot.verify(file(), chain.proof(), ProgressListener.NONE)).isEqualTo(made);
            restore(chain.proof());

            assertThat(running.verify()).isEqualTo(4);
        }
        try (ChainStore store = ChainStore.open(elsewhere(), other())) {
            assertThat(store.load().head()).contains(chain.head());
            assertThat(store.lowest()).isEqualTo(3);
            assertThat(store.verify()).isEqualTo(4);
            assertThat(store.ledger().find(reward(2).outpoint())).contains(reward(2));
            assertThat(store.ledger().find(reward(1).outpoint())).isEmpty();

            store.write(List.of(chain.next()));
            assertThat(store.verify()).isEqualTo(5);
        }
    }

    @Test
    void whatTheSnapshotLeftOutIsThereOnceTheBlocksBelowHaveCome() {
        haveStoreAndSnapshot();
        restore(chain.proof());
        try (ChainStore store = ChainStore.open(elsewhere(), other());
                ChainStore full = ChainStore.open(data(), chain.identity())) {
            store.write(
                    List.of(
                            new Write.SaveBackfilled(full.block(2).orElseThrow()),
                            new Write.SaveBackfilled(full.block(1).orElseThrow())));

            assertThat(store.lowest()).isEqualTo(1);
            assertThat(store.verify()).isEqualTo(4);
            Bytes owner = reward(1).scriptPubkey();
            assertThat(store.ledger().history(owner, Optional.empty(), 10))
                    .isEqualTo(full.ledger().history(owner, Optional.empty(), 10))
                    .hasSize(4);
            assertThat(store.ledger().spentBy(3)).containsExactly(reward(1));
            assertThat(store.ledger().spent(reward(1).outpoint())).isEqualTo(full.ledger().spent(reward(1).outpoint()));
            store.rebuild(chain.genesis());
            assertThat(store.verify()).isEqualTo(4);
        }
    }

    @Test
    void theOutputsOfAnEarlierHeightComeFromWhatBlocksUndo() {
        haveStore();

        Snapshot.Summary made =
                Snapshot.export(data(), file(), chain.genesis(), OptionalLong.of(2), ProgressListener.NONE);

        assertThat(made.outputs()).isEqualTo(3);
        assertThat(made.utxo()).isEqualTo(chain.commits().get(2).after().utxo().digest());
        assertThat(Snapshot.verify(file(), chain.proof(), ProgressListener.NONE)).isEqualTo(made);
    }

    @Test
    void aHeightThatIsNotThereIsRefused() {
        haveStore();

        for (long height : new long[] {4, 1_000}) {
            assertRefused(
                    StoreException.Reason.NO_SUCH_HEIGHT,
                    () ->
                            Snapshot.export(
                                    data(), file(), chain.genesis(), OptionalLong.of(height), ProgressListener.NONE));
        }
        assertThat(file()).doesNotExist();
    }

    @Test
    void outputsThatWereNotCertifiedAreNotExported() {
        try (ChainStore store = written()) {
            assertThat(store.lowest()).isEqualTo(1);
        }
        DamagedStore.enrich(data(), reward(2));

        assertRefused(
                StoreException.Reason.CORRUPT,
                () -> Snapshot.export(data(), file(), chain.genesis(), NEWEST, ProgressListener.NONE));
        assertThat(directory).isDirectoryNotContaining("glob:**snapshot*");
    }

    @Test
    void anyDamageIsFoundAndNothingIsBegun() throws IOException {
        haveStoreAndSnapshot();
        byte[] good = Files.readAllBytes(file());
        for (int at = 0; at < good.length; at += 7) {
            byte[] damaged = good.clone();
            damaged[at] ^= 1;
            Files.write(file(), damaged);
            assertThatThrownBy(() -> restore(chain.proof())).isInstanceOf(StoreException.class);
        }
        for (int length : new int[] {0, 11, 12, 40, good.length - 1}) {
            Files.write(file(), Arrays.copyOf(good, length));
            assertRefused(StoreException.Reason.CORRUPT, () -> restore(chain.proof()));
        }
        assertNothingBegun();
    }

    @Test
    void outputsThatTheMasternodesDidNotCertifyAreRefused() throws IOException {
        haveStoreAndSnapshot();
        byte[] forged = Files.readAllBytes(file());
        byte[] txid = reward(2).outpoint().txid().bytes().toArray();
        int output = lastIndexOf(forged, txid);
        forged[output + Hash.LENGTH + Integer.BYTES] ^= 1;
        Files.write(file(), sealed(forged));

        assertRefused(StoreException.Reason.NOT_TRUSTED, () -> restore(chain.proof()));
        assertRefused(
                StoreException.Reason.NOT_TRUSTED, () -> Snapshot.verify(file(), chain.proof(), ProgressListener.NONE));
        assertNothingBegun();
    }

    private static int lastIndexOf(byte[] all, byte[] part) {
        for (int at = all.length - part.length; at >= 0; at--) {
            if (Arrays.equals(all, at, at + part.length, part, 0, part.length)) {
                return at;
            }
        }
        throw new AssertionError("not in there");
    }

    /** Recomputes the checksum of modified content. */
    private static byte[] sealed(byte[] forged) {
        byte[] content = Arrays.copyOf(forged, forged.length - CHECKSUM);
        return ByteBuffer.allocate(forged.length)
                .put(content)
                .put(Sha256.hash(Bytes.of(content)).bytes().toArray())
                .array();
    }

    @Test
    void aSnapshotWithoutAQuorumOfSignaturesIsRefused() {
        haveStoreAndSnapshot();

        assertRefused(
                StoreException.Reason.NOT_TRUSTED, () -> restore(chain.proof((_, _, _) -> false, Optional.empty())));
        assertNothingBegun();
    }

    @Test
    void theSnapshotOfAnotherNetworkIsRefused() {
        haveStoreAndSnapshot();
        TestChain another = new TestChain("another");

        assertRefused(
                StoreException.Reason.FOREIGN_GENESIS,
                () ->
                        Snapshot.restore(
                                file(),
                                elsewhere(),
                                another.identity(),
                                another.proof(),
                                false,
                                ProgressListener.NONE));
        assertNothingBegun();
    }

    @Test
    void theTrustedBlockMustBeInTheSnapshot() {
        haveStoreAndSnapshot();
        Hash first = chain.commits().get(1).block().block().hash();

        restore(chain.proof(Optional.of(new Checkpoint(1, first))));
        assertRefused(
                StoreException.Reason.NOT_TRUSTED,
                () ->
                        Snapshot.verify(
                                file(), chain.proof(Optional.of(new Checkpoint(2, first))), ProgressListener.NONE));
        assertThatThrownBy(() ->
                        Snapshot.verify(
                                file(), chain.proof(Optional.of(new Checkpoint(99, first))), ProgressListener.NONE))
                .hasMessageContaining("below the trusted block 99");
    }

    @Test
    void aPrunedStoreProvesNoTrustedBlockBelow() {
        try (ChainStore store = written()) {
            Housework.prune(store, 2);
        }
        Snapshot.export(data(), file(), chain.genesis(), NEWEST, ProgressListener.NONE);
        Hash first = chain.commits().get(1).block().block().hash();

        assertThat(Snapshot.verify(file(), chain.proof(), ProgressListener.NONE).height()).isEqualTo(3);
        assertRefused(
                StoreException.Reason.NOT_TRUSTED,
                () ->
                        Snapshot.verify(
                                file(), chain.proof(Optional.of(new Checkpoint(1, first))), ProgressListener.NONE));
    }

    @Test
    void aSnapshotIsNeverOverwrittenAndAMissingOneIsTold() {
        haveStoreAndSnapshot();

        assertRefused(
                StoreException.Reason.NOT_WRITABLE,
                () -> Snapshot.export(data(), file(), chain.genesis(), NEWEST, ProgressListener.NONE));
        assertRefused(
                StoreException.Reason.NOT_WRITABLE,
                () -> Snapshot.verify(directory.resolve("none"), chain.proof(), ProgressListener.NONE));
    }

    @Test
    void dataThatAreThereAreSetAsideAndVotesAreKept() throws IOException {
        haveStoreAndSnapshot();
        try (ChainStore old = ChainStore.open(elsewhere(), other())) {
            old.write(List.of(new Write.SaveRecord(TestChain.record(9).toBytes())));
        }

        Snapshot.Restored restored =
                Snapshot.restore(file(), elsewhere(), other(), chain.proof(), false, ProgressListener.NONE);

        assertThat(restored.aside()).hasValueSatisfying(aside -> assertThat(aside).exists());
        try (ChainStore store = ChainStore.open(elsewhere(), other());
                Stream<Path> files = Files.list(elsewhere())) {
            assertThat(store.load().consensusRecord()).contains(TestChain.record(9));
            assertThat(files.map(path -> path.getFileName().toString()).toList())
                    .containsAll(List.of("chain", "chain.old-1"));
        }
    }
}

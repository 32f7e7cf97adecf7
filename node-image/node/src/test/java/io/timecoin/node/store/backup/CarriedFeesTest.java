package io.timecoin.node.store.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.verify.CopyVerdict;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every way to open or copy a store keeps the fees that an extra block at its head carries. */
class CarriedFeesTest {
    private final SignedChain chain = SignedChain.withExtraBlocks().pay(2).seat("one").pay(4);

    @TempDir private Path folder;

    @Test
    void aStoreHasThemUntilTheScheduledBlock() {
        assertHasThem(chain.writeTo(folder.resolve("before"), 1));

        chain.pay(4);

        try (ChainStore store = ChainStore.open(chain.writeTo(folder.resolve("after"), 1), chain.identity())) {
            assertThat(store.head()).map(ChainState::carriedFees).contains(0L);
        }
    }

    @ParameterizedTest(name = "blocks from {0}")
    @ValueSource(longs = {1, 7})
    void aBackupHasThem(long lowest) {
        Path backup = folder.resolve("backup");
        assertThat(
                        Backup.create(
                                chain.writeTo(folder.resolve("data"), lowest),
                                backup,
                                chain.verifier(),
                                ProgressListener.NONE))
                .isInstanceOf(CopyVerdict.Verified.class);

        Backup.restore(
                backup, folder.resolve("copy"), chain.identity(), chain.verifier(), false, ProgressListener.NONE);

        assertHasThem(folder.resolve("copy"));
    }

    @Test
    void aSnapshotHasThem() {
        Path snapshot = folder.resolve("snapshot");
        Snapshot.export(
                chain.writeTo(folder.resolve("data"), 1),
                snapshot,
                chain.genesis(),
                OptionalLong.empty(),
                ProgressListener.NONE);

        Snapshot.restore(
                snapshot, folder.resolve("copy"), chain.identity(), chain.verifier(), false, ProgressListener.NONE);

        assertHasThem(folder.resolve("copy"));
    }

    private void assertHasThem(Path data) {
        long carried = chain.block(chain.height()).block().header().blockReward();
        assertThat(carried).isPositive();
        try (ChainStore store = ChainStore.open(data, chain.identity())) {
            assertThat(store.head()).map(ChainState::carriedFees).contains(carried);
        }
    }
}

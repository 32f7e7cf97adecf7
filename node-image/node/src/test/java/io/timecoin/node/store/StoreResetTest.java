package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreResetTest {
    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    private ChainStore open() {
        return ChainStore.open(directory, chain.identity());
    }

    private void fill(ConsensusRecord record) {
        try (ChainStore store = open()) {
            store.write(List.of(new Write.SaveRecord(record.toBytes()), chain.next()));
        }
    }

    @Test
    void onlyWhatTheKeyHasSignedIsTakenOver() {
        ConsensusRecord record = TestChain.record(1);
        fill(record);

        Path aside = StoreFiles.reset(directory, chain.identity(), false);

        assertThat(aside).isNotEmptyDirectory();
        try (ChainStore store = open()) {
            assertThat(store.load())
                    .isEqualTo(new StoredState(Optional.empty(), Optional.empty(), Optional.of(record)));
        }
    }

    @Test
    void aReplacementThatWasKilledBetweenItsRenamesKeepsTheRecord() {
        ConsensusRecord record = TestChain.record(1);
        fill(record);
        StoreFiles.reset(directory, chain.identity(), false);

        StoreFiles.move(directory, "chain", "chain.next");
        assertThat(StoreFiles.signingStateToKeep(directory, chain.genesis(), false)).isNotSameAs(SigningState.NONE);

        StoreFiles.move(directory, "chain", "chain.next");
        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            assertThat(store.load().consensusRecord()).contains(record);
        }
    }

    @Test
    void aReplacementThatWasKilledBeforeTheOldStoreMovedIsNotUsed() {
        fill(TestChain.record(1));
        StoreFiles.reset(directory, chain.identity(), false);
        StoreFiles.move(directory, "chain", "chain.next");
        StoreFiles.move(directory, "chain.old-1", "chain");

        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            assertThat(store.load().head()).contains(chain.head());
        }
        assertThat(directory.resolve("chain.next")).doesNotExist();
    }

    @Test
    void aReplacementIsKeptIfAnOlderVersionHasCreatedAnEmptyStore(@TempDir Path elsewhere) throws IOException {
        ConsensusRecord record = TestChain.record(1);
        fill(record);
        StoreFiles.move(directory, "chain", "chain.next");
        ChainStore.open(elsewhere, chain.identity()).close();
        Files.move(elsewhere.resolve("chain"), directory.resolve("chain"));

        open().close();

        StoreFiles.discard(directory);
        StoreFiles.move(directory, "chain.old-1", "chain");
        try (ChainStore store = open()) {
            assertThat(store.load().consensusRecord()).contains(record);
        }
    }

    @Test
    void theRecordIsNotForgottenUnlessTheOperatorSaysSo() throws IOException {
        fill(TestChain.record(1));
        Files.delete(directory.resolve("chain/CURRENT"));

        assertThatThrownBy(() -> StoreFiles.reset(directory, chain.identity(), false))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("might double-sign")
                .hasMessageContaining("--forget-votes");
        assertThat(directory.resolve("chain")).isNotEmptyDirectory();

        StoreFiles.reset(directory, chain.identity(), true);

        try (ChainStore store = open()) {
            assertThat(store.load().consensusRecord()).isEmpty();
        }
    }

    @Test
    void aSecondResetKeepsTheFirstOnesData() {
        fill(TestChain.record(1));

        Path first = StoreFiles.reset(directory, chain.identity(), false);
        Path second = StoreFiles.reset(directory, chain.identity(), false);

        assertThat(first).isNotEqualTo(second).isNotEmptyDirectory();
    }

    @Test
    void aRunningNodesDataAreNotReset() {
        try (ChainStore store = open()) {
            assertThat(store.load().head()).isEmpty();

            assertThatThrownBy(() -> StoreFiles.reset(directory, chain.identity(), true))
                    .hasMessageContaining("another process");
        }
    }

    @Test
    void nothingIsResetWhereThereIsNothing() {
        assertThatThrownBy(() -> StoreFiles.reset(directory, chain.identity(), true))
                .hasMessageContaining("there is no store");
    }
}

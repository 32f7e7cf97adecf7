package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.sync.Checkpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class PrunerTest {
    @TempDir private static Path tenBlocks;

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    @BeforeAll
    static void writeTenBlocks() {
        TestChain chain = new TestChain();
        try (ChainStore store = ChainStore.open(tenBlocks, chain.identity())) {
            for (int i = 0; i < 10; i++) {
                store.write(List.of(chain.next()));
            }
        }
    }

    @BeforeEach
    void copyThem() {
        Directories.copy(tenBlocks, directory);
        IntStream.range(0, 10).forEach(_ -> chain.next());
    }

    private ChainStore open() {
        return ChainStore.open(directory, chain.identity());
    }

    @Test
    void oldBlocksGoAndTheFirstOneAndAllCertificatesStay() {
        try (ChainStore store = open()) {
            Housework.prune(store, 6);
        }

        try (ChainStore store = open()) {
            assertThat(store.block(0)).isPresent();
            assertThat(store.block(1)).isEmpty();
            assertThat(store.block(5)).isEmpty();
            assertThat(store.block(6)).contains(chain.commits().get(6).block());
            assertThat(store.load().head()).contains(chain.head());
            assertThat(store.lowest()).isEqualTo(6);
            assertThat(store.verify()).as("certificates of all heights").isEqualTo(10);
        }
    }

    @Test
    void theHeadStaysWhateverIsAskedFor() {
        try (ChainStore store = open()) {
            Housework.prune(store, Long.MAX_VALUE);

            assertThat(store.block(9)).contains(chain.commits().get(9).block());
            assertThat(store.block(8)).isEmpty();
        }
        try (ChainStore store = open()) {
            assertThat(store.load())
                    .isEqualTo(new StoredState(Optional.of(chain.head()), Optional.empty(), Optional.empty()));
        }
    }

    @Test
    void whatWasPrunedDoesNotComeBackWithALowerLimit() {
        try (ChainStore store = open()) {
            Housework.prune(store, 6);
            Housework.prune(store, 3);

            assertThat(store.lowest()).isEqualTo(6);
        }
    }

    @Test
    void whatWasFetchedAgainIsThereWithTheCertificatesThatStayed() {
        try (ChainStore store = open()) {
            Housework.prune(store, 6);
            List<Write> batch = new ArrayList<>();
            for (int height = 5; height >= 3; height--) {
                batch.add(new Write.SaveBackfilled(chain.commits().get(height).block()));
            }
            store.write(batch);
        }

        try (ChainStore store = open()) {
            assertThat(store.lowest()).isEqualTo(3);
            assertThat(store.block(3)).contains(chain.commits().get(3).block());
            assertThat(store.block(2)).isEmpty();
            assertThat(store.load().head()).contains(chain.head());
            assertThat(store.verify()).isEqualTo(10);
        }
    }

    @Test
    void dataWithAnotherBlockThanTheTrustedOneAreRefused() {
        try (ChainStore store = open()) {
            Hash fifth = chain.commits().get(5).block().block().hash();
            store.requireCheckpoint(new Checkpoint(5, fifth));
            store.requireCheckpoint(new Checkpoint(50, fifth));

            assertThatThrownBy(() -> store.requireCheckpoint(new Checkpoint(4, fifth)))
                    .hasMessageContaining("its block 4 is ")
                    .hasMessageContaining("sync.trustedHash");
        }
    }

    @Test
    void anUnprunedChainHasAllBlocks() {
        try (ChainStore store = open()) {
            assertThat(store.lowest()).isEqualTo(1);
            assertThat(store.block(1)).isPresent();
        }
    }

    @Test
    @Timeout(120)
    void aNodeThatKeepsTheNewestThousandForgetsTheOthersInTheBackground() throws InterruptedException {
        try (ChainStore store = open()) {
            store.write(IntStream.rangeClosed(10, 2_100).<Write>mapToObj(_ -> chain.next()).toList());

            try (Housekeeping _ = Housekeeping.start(store, chain.genesis().schedule(), Optional.of(1_000L))) {
                while (store.lowest() < 1_101) {
                    Thread.sleep(Duration.ofMillis(20));
                }
            }

            assertThat(store.block(1_100)).isEmpty();
            assertThat(store.block(1_101)).isPresent();
            assertThat(store.verify()).isEqualTo(2_101);
        }
    }

    @Test
    void aBlockThatPruningHasOvertakenLeavesNoGap() {
        try (ChainStore store = open()) {
            Housework.prune(store, 6);

            store.write(List.of(new Write.SaveBackfilled(chain.commits().get(3).block())));

            assertThat(store.lowest()).isEqualTo(6);
            assertThat(store.verify()).isEqualTo(10);
        }
    }

    @Test
    void fewerBlocksThanAnAbsenceNeedsCannotBeKept() {
        try (ChainStore store = open()) {
            assertThatThrownBy(() -> Housekeeping.start(store, chain.genesis().schedule(), Optional.of(999L)))
                    .hasMessageContaining("1000 blocks");
        }
    }
}

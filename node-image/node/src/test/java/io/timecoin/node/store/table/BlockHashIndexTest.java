package io.timecoin.node.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.Housework;
import io.timecoin.node.store.StoreSummary;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks can be found by hash, whichever node version wrote them. */
class BlockHashIndexTest {
    private static final int BLOCKS = 12;

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    @BeforeEach
    void someBlocks() {
        try (ChainStore store = open()) {
            chain.write(store, BLOCKS, TestChain.record(1));
        }
    }

    private ChainStore open() {
        return ChainStore.open(directory, chain.identity());
    }

    private void assertAllAreFound(ChainStore store) {
        for (Write.Commit commit : chain.commits()) {
            assertThat(store.heightOf(commit.after().hash())).contains(commit.after().height());
        }
        assertThat(store.heightOf(Hash.ZERO)).isEmpty();
    }

    @Test
    void blocksAreFoundAsTheyComeAndAfterTheyArePruned() {
        try (ChainStore store = open()) {
            assertAllAreFound(store);
            Housework.prune(store, 8);
            assertAllAreFound(store);
            assertThat(store.certificate(7)).contains(chain.commits().get(7).block().certificate());
        }
    }

    /** Simulates a version without the index, which leaves the existing index rows unchanged. */
    private void forgetHashesFrom(int height, boolean all) {
        try (Database database = Database.open(directory.resolve("chain"))) {
            database.write(writes -> {
                for (int at = height; at < BLOCKS; at++) {
                    writes.delete(Column.HASHES, chain.commits().get(at).after().hash().bytes());
                }
                if (all) {
                    BlockHashIndex.invalidate(writes);
                } else {
                    BlockHashIndex.putRange(writes, 1, height - 1);
                }
            });
        }
    }

    @Test
    void dataWithoutTheIndexGetItWhenTheyAreOpened() {
        forgetHashesFrom(0, true);

        try (ChainStore store = open()) {
            assertAllAreFound(store);
        }
        assertThat(StoreSummary.read(directory).format()).as("no new format").isEqualTo(3);
    }

    @Test
    void blocksThatTheVersionBeforeHasAddedInBetweenAreFoundToo() {
        forgetHashesFrom(9, false);

        try (ChainStore store = open()) {
            assertAllAreFound(store);
        }
    }

    @Test
    void aRebuildMakesTheIndexAnew() {
        try (Database database = Database.open(directory.resolve("chain"))) {
            database.write(writes -> writes.put(Column.HASHES, chain.head().hash().bytes(), Bytes.EMPTY));
        }

        try (ChainStore store = open()) {
            store.rebuild(chain.genesis());
            assertAllAreFound(store);
        }
    }
}

package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Block;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.query.HashPrefix;
import io.timecoin.node.store.query.TransactionLocation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks and transactions are found by the first digits of their hashes, in every storage format. */
class HashSearchTest {
    private static final int LIMIT = 5;

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    @Test
    void aPrefixOfAnyLengthFindsItsHashAndNoOtherBeforeAndAfterAMigration() {
        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            chain.write(store, 12, TestChain.record(1));
        }
        Format1Store.convert(directory, chain.identity());
        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            assertAllAreFound(store);

            chain.write(store, 3, TestChain.record(13));
            assertAllAreFound(store);

            Housework.migrate(store);
            assertThat(Housework.isMigrated(store)).isTrue();
            assertAllAreFound(store);
        }
    }

    private void assertAllAreFound(ChainStore store) {
        for (Write.Commit commit : chain.commits()) {
            Block block = commit.block().block();
            Hash txid = block.transactions().getFirst().txid();
            for (int digits : List.of(6, 7, 12, 41, 64)) {
                assertThat(store.ledger().blockHashes(prefix(block.hash(), digits), LIMIT))
                        .containsExactly(block.hash());
                assertThat(store.ledger().locations(prefix(txid, digits), LIMIT))
                        .containsExactly(new TransactionLocation(block.height(), 0));
            }
        }
        assertThat(store.ledger().blockHashes(prefix(Hash.ZERO, 7), LIMIT)).isEmpty();
        assertThat(store.ledger().locations(prefix(Hash.ZERO, 7), LIMIT)).isEmpty();
    }

    private static HashPrefix prefix(Hash hash, int digits) {
        return new HashPrefix(hash.toHex().substring(0, digits));
    }
}

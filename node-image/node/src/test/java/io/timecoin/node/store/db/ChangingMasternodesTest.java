package io.timecoin.node.store.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.MetaKeys;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.backup.Backup;
import io.timecoin.node.store.backup.Snapshot;
import io.timecoin.node.store.error.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain that a second masternode joined in block 2. */
class ChangingMasternodesTest {
    private static final PublicKey JOINER = new PublicKey(Bytes.fromHex("33".repeat(32)));

    @TempDir private Path directory;

    private final TestChain chain = new TestChain("test", AdmissionRule.FREE);

    private Path data() {
        return directory.resolve("data");
    }

    private ChainStore written() {
        ChainStore store = ChainStore.open(data(), chain.identity());
        for (int i = 0; i < 5; i++) {
            Write.Commit next = i == 2 ? chain.nextJoining(reward(1), JOINER) : chain.next();
            store.write(List.of(next));
        }
        return store;
    }

    private Utxo reward(int height) {
        Transaction coinbase = chain.commits().get(height).block().block().transactions().getFirst();
        return Utxo.createdBy(coinbase).getFirst();
    }

    @Test
    void aSnapshotProvesWhoHasJoined() {
        written().close();
        Path file = directory.resolve("snapshot");
        Snapshot.export(data(), file, chain.genesis(), OptionalLong.empty(), ProgressListener.NONE);
        Path elsewhere = directory.resolve("elsewhere");

        Snapshot.restore(file, elsewhere, chain.identity(), chain.proof(), false, ProgressListener.NONE);

        try (ChainStore store = ChainStore.open(elsewhere, chain.identity())) {
            assertThat(store.load().membership()).contains(chain.membership());
            assertThat(store.membershipChanges(0, 10)).containsExactly(2L);
        }
    }

    @Test
    void aCopyIsBelievedWithTheMasternodesThatItsBlocksLeadToAndNoOthers() {
        written().close();
        Path backup = directory.resolve("backup");
        Backup.create(data(), backup, chain.proof(), ProgressListener.NONE);
        Path elsewhere = directory.resolve("elsewhere");
        Backup.restore(backup, elsewhere, chain.identity(), chain.proof(), false, ProgressListener.NONE);

        try (ChainStore store = ChainStore.open(elsewhere, chain.identity())) {
            assertThat(store.load().membership()).contains(chain.membership());
        }
        try (Database database = Database.open(backup.resolve("chain"))) {
            database.write(writes -> writes.delete(Column.META, MetaKeys.MEMBERSHIP));
        }
        assertThatThrownBy(() ->
                        Backup.restore(
                                backup, elsewhere, chain.identity(), chain.proof(), false, ProgressListener.NONE))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("does not match its blocks");
    }

    @Test
    void absencesAreRememberedAcrossRestarts() {
        SortedMap<PublicKey, Duration> absences = new TreeMap<>(Map.of(JOINER, Duration.ofDays(6)));
        try (ChainStore store = written()) {
            assertThat(store.absences()).isEmpty();
            store.write(List.of(new Write.SaveAbsences(absences)));
        }

        try (ChainStore store = ChainStore.open(data(), chain.identity())) {
            assertThat(store.absences()).isEqualTo(absences);
        }
    }

    @Test
    void theCollateralIsFoundUnderItsOwnersAddress() {
        try (ChainStore store = written()) {
            Bytes owner = Bytes.utf8(Address.of(JOINER, NetworkType.TESTNET).toString());

            assertThat(store.ledger().outputsOf(owner, Optional.empty(), 100))
                    .extracting(Utxo::outpoint)
                    .containsAll(chain.membership().collateral());
            assertThat(chain.membership().collateral()).hasSize(1);
        }
    }

    @Test
    void aRebuildMakesTheMasternodesAnewFromTheBlocks() {
        try (ChainStore store = written()) {
            assertThat(store.load().membership()).contains(chain.membership());
        }
        try (Database database = Database.open(data().resolve("chain"))) {
            database.write(writes -> writes.delete(Column.META, MetaKeys.MEMBERSHIP));
            database.clear(Column.CHANGES);
        }

        try (ChainStore store = ChainStore.open(data(), chain.identity())) {
            store.rebuild(chain.genesis());

            assertThat(store.load().membership()).contains(chain.membership());
            assertThat(chain.membership().standbys()).extracting(Member::publicKey).containsExactly(JOINER);
            assertThat(store.membershipChanges(0, 10)).containsExactly(2L);
            assertThat(store.membershipChanges(2, 10)).isEmpty();
        }
    }
}

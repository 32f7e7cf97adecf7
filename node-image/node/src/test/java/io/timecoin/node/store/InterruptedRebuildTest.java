package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.store.backup.Backup;
import io.timecoin.node.store.backup.Snapshot;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.StoreMemory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InterruptedRebuildTest {
    private static final String REPLAY = "the rebuild from the blocks";
    private static final String LINKING = "the index of finality certificates";

    /** The blocks of a rebuild's first batch. */
    private static final int BATCH = 200;

    @TempDir private static Path prepared;

    @TempDir private Path directory;
    private final TestChain chain = new TestChain("test", AdmissionRule.FREE);
    private final TestPayments payments = new TestPayments(chain, 1);
    private Utxo spentLate;
    private List<Object> answers = List.of();

    /** Both batches have certified payments and a new masternode, and the second spends a coin of the first. */
    @BeforeAll
    void writeAStoreThatIsDueForARebuild() {
        try (ChainStore store = ChainStore.open(prepared, chain.identity())) {
            store.write(payments.begin(30));
            Write.Commit rewarded = chain.next();
            Write.Commit second = chain.next();
            spentLate = second.changes().getFirst().utxo();
            store.write(List.of(rewarded, second, join(rewarded.changes().getFirst().utxo(), "33")));
            pay(store, 20);
            store.write(Stream.<Write>generate(chain::next).limit(BATCH).toList());
            pay(store, 2);
            store.write(List.of(join(spentLate, "44")));
            answers = LedgerAnswers.of(store, store.height());
            store.write(List.of(new Write.Rebuild(store.height() + 1)));
        }
    }

    @BeforeEach
    void copyIt() {
        Directories.copy(prepared, directory);
    }

    private Write.Commit join(Utxo coin, String keyByte) {
        return chain.nextJoining(coin, new PublicKey(Bytes.fromHex(keyByte.repeat(32))));
    }

    private void pay(ChainStore store, int blocks) {
        for (int i = 0; i < blocks; i++) {
            List<Transaction> paid = payments.pay(1);
            payments.write(store, paid, payments.certify(paid, 4, 1));
        }
    }

    @Test
    void itContinuesAfterItsLastBatch() {
        interruptInTheSecondBatch();

        assertThat(finish()).filteredOn(REPLAY::equals).hasSize(chain.commits().size() - BATCH);
        assertThat(finish()).as("the steps of an ordinary start").isEmpty();
    }

    @Test
    void itContinuesAmongTheCertificatePages() {
        interruptWhen((subject, reports) -> subject.equals(LINKING) && reports == 2);

        assertThat(finish()).containsExactly(LINKING, "the index of block hashes");
    }

    @Test
    void itBeginsAgainOnceAnOlderVersionHasBegunItsOwn() {
        interruptInTheSecondBatch();
        // The first row that 1.4.0 changes, after which it may be killed.
        change(database -> database.clear(Column.UTXOS));

        assertThat(finish()).filteredOn(REPLAY::equals).hasSizeGreaterThan(chain.commits().size() - 1);
    }

    @Test
    void itBeginsAgainIfTheCheckpointIsWrong() {
        interruptInTheSecondBatch();
        long end = chain.commits().size();
        RebuildCheckpoint wrong = new RebuildCheckpoint(end, UtxoAccumulator.EMPTY, Bytes.EMPTY);
        change(database -> database.write(wrong::put));

        assertThat(finish()).contains(REPLAY);
    }

    @Test
    void itBeginsAgainIfTheCoinsOfTheInterruptedAttemptAreDamaged() {
        interruptInTheSecondBatch();
        Bytes coin = Bincode.encode(spentLate.outpoint());
        change(database -> database.write(writes -> writes.delete(Column.UTXOS, coin)));

        assertThat(finish()).filteredOn(REPLAY::equals).hasSizeGreaterThan(chain.commits().size());
    }

    @Test
    void noCopyIsMadeMeanwhile(@TempDir Path copies) {
        interruptInTheSecondBatch();
        ProgressListener none = ProgressListener.NONE;

        assertThatThrownBy(() -> Backup.create(directory, copies, chain.proof(), none))
                .hasMessageContaining("a rebuild of the data is unfinished");
        assertThatThrownBy(() ->
                        Snapshot.export(directory, copies.resolve("file"), chain.genesis(), OptionalLong.empty(), none))
                .hasMessageContaining("a rebuild of the data is unfinished");
    }

    @Test
    void noCopyIsMadeAfterARebuildThatLeftNoCheckpoint(@TempDir Path copies) {
        interruptInTheSecondBatch();
        change(database -> database.write(RebuildCheckpoint::delete));

        assertThatThrownBy(() -> Backup.create(directory, copies, chain.proof(), ProgressListener.NONE))
                .hasMessageContaining("a rebuild of the data is unfinished");
    }

    private void interruptInTheSecondBatch() {
        interruptWhen((_, reports) -> reports == BATCH + 3);
    }

    /**
     * @param isDue gets the subject of a report, and the number of reports on it so far
     */
    private void interruptWhen(BiPredicate<String, Long> isDue) {
        List<String> subjects = new ArrayList<>();
        ProgressListener stopping =
                (subject, _) -> {
                    subjects.add(subject);
                    if (isDue.test(subject, subjects.stream().filter(subject::equals).count())) {
                        throw new CancellationException();
                    }
                };
        assertThatThrownBy(() -> open(stopping).close()).isInstanceOf(CancellationException.class);
    }

    private void change(Consumer<Database> change) {
        try (Database database = Database.open(directory.resolve("chain"))) {
            change.accept(database);
        }
    }

    /** Opens the store, checks all of it, and returns the subject of each report. */
    private List<String> finish() {
        List<String> subjects = new ArrayList<>();
        try (ChainStore store = open((subject, _) -> subjects.add(subject))) {
            assertThat(store.verify()).isEqualTo(chain.commits().size());
            assertThat(store.head()).contains(chain.head());
            assertThat(store.membership()).contains(chain.membership());
            assertThat(store.membershipChanges(0, 10)).hasSize(2);
            assertThat(store.heightOf(chain.head().hash())).contains(store.height());
            assertThat(LedgerAnswers.of(store, store.height())).isEqualTo(answers);
        }
        return subjects;
    }

    private ChainStore open(ProgressListener progress) {
        return ChainStore.open(directory, chain.identity(), StoreMemory.DEFAULT, progress);
    }
}

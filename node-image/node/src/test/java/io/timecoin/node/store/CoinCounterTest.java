package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.node.store.query.CoinCount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoinCounterTest {
    private static final Address ADDRESS = Address.of(PublicKey.fromHex("07".repeat(32)), NetworkType.TESTNET);
    private static final Bytes OWNER = Bytes.utf8(ADDRESS.toString());
    private static final Bytes OTHER = Bytes.utf8("TIME0other");

    /** More coins than two steps count. */
    private static final int MANY = 3 * CoinCounter.INDEX_PAGE + 100;

    @TempDir private Path directory;
    private final TestChain chain = new TestChain();
    private final Random random = new Random(1);
    private final List<Utxo> owned = new ArrayList<>();
    private ChainStore store;

    @BeforeEach
    void open() {
        store = ChainStore.open(directory.resolve("data"), chain.identity());
        store.write(List.of(chain.next()));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "5, 0", "2048, 0", "7000, 3000", "2700, 30000"})
    void everyCoinAndCollateralIsCountedWhateverShareOfAllOutputsTheOwnerHas(int own, int foreign) {
        give(OWNER, own);
        give(OTHER, foreign);
        Member member = new Member(PublicKey.fromHex("03".repeat(32)), MasternodeTier.FREE, ADDRESS.toString(), "mine");
        give(new MembershipRecord.Join(member, ADDRESS, Signature.fromHex("22".repeat(64))).toScript(), own / 100);

        assertExact(count(CoinCount.NONE));
    }

    @Test
    void aCountThatStopsAfterEachStepStaysExactWhileBlocksSpendAndCreateCoins() {
        give(OWNER, 3 * MANY);
        AtomicReference<CoinCount> kept = new AtomicReference<>(CoinCount.NONE);
        List<Integer> progress = new ArrayList<>();
        Optional<CoinCount> complete = Optional.empty();

        while (complete.isEmpty()) {
            pay(20);
            complete =
                    store.ledger()
                            .countCoins(
                                    OWNER,
                                    kept.get(),
                                    reached -> {
                                        kept.set(reached);
                                        progress.add(reached.percentDone());
                                        return false;
                                    });
            assertThat(progress).as("no step begins again").isSorted().doesNotHaveDuplicates();
        }

        assertThat(progress).hasSizeGreaterThan(2);
        assertExact(complete.get());
    }

    /** A marked count shows whether its coins were read again, because that loses the mark. */
    @Test
    void aRepeatedCountReadsOnlyTheNewBlocks() {
        give(OWNER, MANY);
        CoinCount marked = count(CoinCount.NONE).plus(0, 1);
        assertThat(count(marked)).isEqualTo(marked);

        store.write(List.of(chain.next()));
        for (int block = 0; block < 14; block++) {
            pay(3);
        }
        store.write(List.of(chain.next()));

        assertExact(count(marked).plus(0, -1));
    }

    @Test
    void aFewCoinsAreCountedAgainRatherThanALargeBlockRead() {
        give(OWNER, 100);
        CoinCount marked = count(CoinCount.NONE).plus(0, 1);

        pay(50);
        pay(50);

        assertExact(count(marked));
    }

    @Test
    void aCountOfAnotherBranchIsNotContinued() {
        give(OWNER, MANY);
        CoinCount marked = count(CoinCount.NONE).plus(0, 1);
        pay(1);

        for (long height = marked.height(); height <= marked.height() + 2; height++) {
            assertExact(count(marked.at(height, Sha256.hash(OTHER))));
        }
    }

    @Test
    void aCountIsNotContinuedAcrossPrunedBlocks() {

        give(OWNER, MANY);
        CoinCount before = count(CoinCount.NONE);
        pay(1);
        pay(1);

        assertThat(store.pruneStep(store.height())).isTrue();

        assertExact(count(before));
    }

    @Test
    void anInterruptedCountReadsNoFurtherPage() {
        give(OWNER, 2 * MANY);
        AtomicInteger steps = new AtomicInteger();

        assertThatThrownBy(() ->
                        store.ledger()
                                .countCoins(
                                        OWNER,
                                        CoinCount.NONE,
                                        _ -> {
                                            steps.incrementAndGet();
                                            Thread.currentThread().interrupt();
                                            return true;
                                        }))
                .isInstanceOf(CancellationException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(steps).hasValue(1);
    }

    private CoinCount count(CoinCount known) {
        return store.ledger().countCoins(OWNER, known, _ -> true).orElseThrow();
    }

    private void assertExact(CoinCount count) {
        assertThat(count.block()).isEqualTo(chain.head().hash());
        assertThat(count.height()).isEqualTo(chain.head().height());
        assertThat(count.coins()).isEqualTo(owned.size());
        assertThat(count.units()).isEqualTo(owned.stream().mapToLong(Utxo::value).sum());
    }

    /** Adds coins to the UTXO set with the next block, as if earlier blocks had made them. */
    private void give(Bytes script, int coins) {
        List<Utxo> given =
                Stream.generate(() ->
                                Utxo.of(
                                        new OutPoint(
                                                Sha256.hash(LittleEndian.u64(random.nextLong())), random.nextInt(600)),
                                        output(script)))
                        .limit(coins)
                        .toList();
        if (!script.equals(OTHER)) {
            owned.addAll(given);
        }
        Write.Commit plain = chain.next();
        List<UtxoChange> changes = new ArrayList<>(plain.changes());
        given.forEach(coin -> changes.add(new UtxoChange.Created(coin)));
        store.write(List.of(new Write.Commit(plain.block(), plain.after(), changes, plain.membership())));
    }

    /** Commits a block whose payments each spend a coin of the owner. Every other one has change. */
    private void pay(int payments) {
        List<Utxo> spent = new ArrayList<>();
        List<Transaction> transactions = new ArrayList<>();
        for (int i = 0; i < payments; i++) {
            spent.add(owned.remove(random.nextInt(owned.size())));
            transactions.add(
                    new Transaction(
                            1,
                            List.of(new TxInput(spent.getLast().outpoint(), Bytes.EMPTY, 0)),
                            List.of(output(OTHER), output(i % 2 == 0 ? OTHER : OWNER)),
                            0,
                            0));
            Utxo.createdBy(transactions.getLast()).stream()
                    .filter(coin -> coin.scriptPubkey().equals(OWNER))
                    .forEach(owned::add);
        }
        store.write(List.of(chain.nextWith(transactions, spent)));
    }

    private TxOutput output(Bytes script) {
        return new TxOutput(1_000 + random.nextInt(1_000_000), script);
    }
}

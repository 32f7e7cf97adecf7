package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another program opens the wallet file while a merge sleeps. */
class SharedMergeTest {
    private static final long TIME = MemoryNode.TIME;
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Address CUSTOMER = MemoryNode.outsider(1);

    private final MemoryNode node = new MemoryNode(RuleSet.NEWEST);
    private final List<OutPoint> merged = new ArrayList<>();
    private final List<SpendOutcome> outcomes = new ArrayList<>();
    private final List<WalletFile> opened = new ArrayList<>();
    private final Path path;
    private final WalletFile file;
    private final Account account;
    private final Address own;
    private Optional<Other> other = Optional.empty();
    private Instant otherStarts = Instant.MIN;
    private boolean keepOpen;
    private Runnable afterStep = () -> {};

    private interface Other {
        void use(WalletFile wallet) throws Exception;
    }

    SharedMergeTest(@TempDir Path folder) throws WalletException, IOException {
        path = folder.resolve("wallet");
        file = WalletFile.create(path, MemoryNode.newWallet().withDerived(2), MemoryNode.PASSPHRASE, MemoryNode.CHEAP);
        Pace pace =
                new Pace() {
                    @Override
                    public Instant now() {
                        return node.now();
                    }

                    @Override
                    public void sleep(Duration duration) {
                        runOther();
                        node.sleep(duration);
                    }
                };
        account = new Account(file, node, pace, _ -> {});
        account.shareWhileMerging(Optional.of(PATIENCE));
        own = account.addresses().getFirst();
    }

    @AfterEach
    void close() throws IOException {
        file.close();
        for (WalletFile wallet : opened) {
            wallet.close();
        }
    }

    @Test
    void aPaymentThatBecomesFinalInAPauseKeepsItsCoinsAndItsId() throws Exception {
        mint(own, 20);
        whileCrowded(wallet -> pay(wallet, 3 * TIME));

        merge();

        assertThat(node.received(CUSTOMER)).isEqualTo(3 * TIME);
        assertThat(merged).hasSize(16);
        assertThat(outcomes).containsExactly(new SpendOutcome.Final());
        assertThat(stored().order("w-1")).isPresent();
    }

    @Test
    void aPaymentThatNoNodeHasYetKeepsItsCoins() throws Exception {
        mint(own, 20);
        whileCrowded(wallet -> payWithoutReachingTheNode(wallet, 3 * TIME));

        merge();

        assertThat(outcomes).containsExactly(new SpendOutcome.Final());
        assertThat(merged).hasSize(16).doesNotContainAnyElementsOf(file.wallet().reserved());
        account.outbox().deliver(file.wallet().pending(), PATIENCE, false);
        assertThat(node.received(CUSTOMER)).isEqualTo(3 * TIME);
    }

    @Test
    void coinsThatWereListedForALaterStepAreLeftOutToo() throws Exception {
        mint(own, 20);
        Address second = account.addresses().getLast();
        mint(second, 3);
        Coin large = node.mint(second, 100 * TIME);
        whileCrowded(wallet -> payWithoutReachingTheNode(wallet, 90 * TIME));

        merge();

        assertThat(file.wallet().reserved()).containsExactly(large.outpoint());
        assertThat(merged).hasSize(23).doesNotContain(large.outpoint());
    }

    @Test
    void theResultOfAnEarlierStepMayBeSpent() throws Exception {
        mint(own, 510);
        afterStep = () -> whileCrowded(wallet -> pay(wallet, 400 * TIME));

        merge();

        assertThat(node.received(CUSTOMER)).isEqualTo(400 * TIME);
        assertThat(merged).hasSize(510);
        assertThat(outcomes).containsExactly(new SpendOutcome.Final(), new SpendOutcome.Final());
    }

    @Test
    void aSecondMergeLeavesNothingToDo() throws Exception {
        mint(own, 20);
        whileCrowded(wallet -> {
            Account second = new Account(wallet, node, node, _ -> {});
            second.merge(
                    Optional.empty(),
                    PATIENCE,
                    (draft, _) -> second.send(draft, PATIENCE).keySet().stream().findFirst());
        });

        assertThat(merge().transactions()).isZero();
        assertThat(node.outputs(Set.of(own))).hasSize(1);
    }

    @Test
    void aNewPassphraseEndsTheMergeAndStays() throws Exception {
        mint(own, 20);
        whileCrowded(wallet -> wallet.changePassphrase("another passphrase".toCharArray()));

        assertThatThrownBy(this::merge).hasMessageContaining("has a new passphrase");

        assertThat(merged).isEmpty();
        assertThatThrownBy(() -> file.update(Wallet::withNewAddress)).isInstanceOf(IOException.class);
        WalletFile.open(path, "another passphrase".toCharArray()).close();
    }

    @Test
    void aProgramThatKeepsTheFileEndsTheMergeAfterTheLongestWait() {
        mint(own, 20);
        whileCrowded(_ -> keepOpen = true);

        assertThatThrownBy(this::merge).hasMessageContaining("another program has");
        assertThat(merged).isEmpty();
    }

    @Test
    void aPendingStepKeepsItsCoinsFromAPaymentThatSettlesIt() throws Exception {
        mint(own, 3);
        node.mint(account.addresses().getLast(), TIME / 2);
        whileStepIsPending(wallet -> {
            assertThat(wallet.wallet().reserved()).hasSize(3);
            node.quorum(true);
            pay(wallet, TIME / 4);
            assertThat(new Outbox(wallet, node, node, _ -> {}).settle()).hasSize(1);
        });

        assertThat(merge().transactions()).isOne();

        assertThat(outcomes).containsExactly(new SpendOutcome.Final());
        assertThat(node.received(CUSTOMER)).isEqualTo(TIME / 4);
    }

    @Test
    void aPendingStepIsCompletedAfterAPauseWithoutLosingAChange() throws Exception {
        mint(own, 3);
        whileStepIsPending(wallet -> {
            wallet.update(Wallet::withNewAddress);
            node.quorum(true);
        });

        merge();

        assertThat(outcomes).containsExactly(new SpendOutcome.Final());
        assertThat(stored()).isEqualTo(MemoryNode.newWallet().withDerived(3));
    }

    @Test
    void aStepThatWasForgottenIsNotSubmittedAgain() throws Exception {
        mint(own, 3);
        account.beforeSending(_ -> node.fail(() -> MemoryNode.Fault.UNREACHABLE));
        whileStepIsPending(wallet -> {
            Hash step = wallet.wallet().pending().getFirst().txid();
            wallet.update(content -> content.withoutFailed(step));
            node.fail(() -> MemoryNode.Fault.NONE);
            node.quorum(true);
        });

        assertThat(merge().transactions()).isZero();

        node.advance();
        assertThat(node.finals()).isEmpty();
        assertThat(outcomes).singleElement().asString().contains("another program has removed it");
    }

    @Test
    void aStepStaysPendingInTheFileIfAProgramKeepsThat() throws Exception {
        mint(own, 3);
        whileStepIsPending(_ -> keepOpen = true);

        merge();

        assertThat(outcomes).singleElement().isInstanceOf(SpendOutcome.Pending.class);
        assertThat(opened.getFirst().wallet().pending()).hasSize(1);
    }

    private void whileCrowded(Other program) {
        node.crowdBlocksUntil(node.now().plusSeconds(10));
        other = Optional.of(program);
    }

    private void whileStepIsPending(Other program) {
        node.quorum(false);
        otherStarts = node.now().plusSeconds(5);
        other = Optional.of(program);
    }

    /** Fails if the merge holds the file. */
    private void runOther() {
        if (other.isEmpty() || node.now().isBefore(otherStarts)) {
            return;
        }
        Other program = other.get();
        other = Optional.empty();
        try {
            WalletFile wallet = WalletFile.open(path, MemoryNode.PASSPHRASE);
            opened.add(wallet);
            program.use(wallet);
            if (!keepOpen) {
                wallet.close();
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private void pay(WalletFile wallet, long amount) throws Exception {
        Account payer = new Account(wallet, node, node, _ -> {});
        payer.send(payer.prepare(order(amount)), PATIENCE);
    }

    private void payWithoutReachingTheNode(WalletFile wallet, long amount) throws Exception {
        Account payer = new Account(wallet, node, node, _ -> {});
        payer.beforeSending(_ -> node.fail(() -> MemoryNode.Fault.UNREACHABLE));
        payer.send(payer.prepare(order(amount)), Duration.ZERO);
        node.fail(() -> MemoryNode.Fault.NONE);
    }

    private static Order order(long amount) {
        return Order.pay(Optional.of("w-1"), List.of(new Recipient(CUSTOMER, amount)));
    }

    private CoinMerge.Tally merge() throws Exception {
        return account.merge(
                Optional.empty(),
                PATIENCE,
                (draft, _) -> {
                    draft.coins().forEach(coin -> merged.add(coin.outpoint()));
                    var sent = account.send(draft, PATIENCE).entrySet().iterator().next();
                    outcomes.add(sent.getValue());
                    afterStep.run();
                    return Optional.of(sent.getKey()).filter(_ -> sent.getValue() instanceof SpendOutcome.Final);
                });
    }

    private Wallet stored() throws WalletException, IOException {
        file.close();
        try (WalletFile again = WalletFile.open(path, MemoryNode.PASSPHRASE)) {
            return again.wallet();
        }
    }

    private void mint(Address owner, int coins) {
        IntStream.range(0, coins).forEach(_ -> node.mint(owner, TIME));
    }
}

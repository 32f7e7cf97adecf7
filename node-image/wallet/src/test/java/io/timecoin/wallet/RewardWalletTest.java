package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.RuleSet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wallet of a masternode's reward address, which gains a coin with every block. */
class RewardWalletTest {
    private static final long TIME = MemoryNode.TIME;
    private static final int MILLION = 1_000_000;
    private static final Address SHOP = MemoryNode.outsider(1);

    private final WalletFile file;
    private final Address own = MemoryNode.newWallet().addresses(0, 1).getFirst();
    private final RewardNode node = new RewardNode(own, MILLION);

    RewardWalletTest(@TempDir Path folder) throws WalletException, IOException {
        file =
                WalletFile.create(
                        folder.resolve("wallet"), MemoryNode.newWallet(), MemoryNode.PASSPHRASE, MemoryNode.CHEAP);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    @Test
    void aSmallPaymentListsOnePageAndChecksItsCoinsWithAnother() throws Exception {
        Account account = account(node);

        Account.Prepared payment = account.prepare(order(5));

        assertThat(account.send(payment, Duration.ZERO).outcomes().values()).containsExactly(new SpendOutcome.Final());
        assertThat(payment.spendable()).isEmpty();
        assertThat(node.listed()).isLessThanOrEqualTo(2 * LargestCoins.FIRST_PAGE);
    }

    @Test
    void aSplitPaymentReadsOnUntilItsCoinsSuffice() throws Exception {
        PaymentPlan plan = account(node).prepare(order(12_000)).plan();

        assertThat(plan.amount()).isEqualTo(12_000 * TIME);
        assertThat(node.listed()).isEqualTo(21_000);
    }

    @Test
    void aRegistrationListsOnePage() throws Exception {
        assertThat(account(node).fund(Optional.empty(), 100 * TIME, UnaryOperator.identity()).coins()).hasSize(101);
        assertThat(node.listed()).isEqualTo(LargestCoins.FIRST_PAGE);
    }

    @Test
    void coinsThatAreFarApartAreCheckedWithoutListingThoseBetween() throws Exception {
        List<Coin> coins = List.of(node.reward(7), node.reward(500_000), node.reward(MILLION));
        node.spend(coins.get(1));

        assertThatThrownBy(() -> account(node).send(coins, List.of(Spending.output(TIME, SHOP)), Duration.ZERO))
                .hasMessageContaining("has just spent the coin " + coins.get(1).outpoint());
        assertThat(node.listed()).isLessThanOrEqualTo(1_001);
    }

    @Test
    void aBalanceComesFromTheNodesTotalsAndTheWalletsPendingPayments() throws Exception {
        node.serveTotals();
        PendingSpend unsent =
                Spending.sign(
                        MemoryNode.CHAIN,
                        List.of(node.reward(MILLION)),
                        List.of(Spending.output(TIME / 2, SHOP)),
                        _ -> file.keys().values().iterator().next().signer(),
                        Instant.EPOCH);
        file.update(wallet -> wallet.withPending(unsent));

        WalletBalance balances = account(node).balances();

        assertThat(balances.coins()).isEqualTo(MILLION);
        assertThat(balances.sum(Holdings.State.PENDING)).isEqualTo(TIME);
        assertThat(balances.sum(Holdings.State.SPENDABLE)).isEqualTo((MILLION - 1) * TIME);
        assertThat(account(node).outbox().settle()).isEmpty();
        assertThat(node.listed()).isEqualTo(2);
    }

    @Test
    void withoutTotalsEachCoinIsListedOnce() throws Exception {
        RewardNode old = new RewardNode(own, 25_000);

        assertThat(account(old).balances().total()).isEqualTo(25_000 * TIME);
        assertThat(old.listed()).isEqualTo(25_000);
    }

    @Test
    void whatCannotBePaidIsRefusedWithoutListingTheRest() {
        node.serveTotals();

        assertThatThrownBy(() -> account(node).prepare(Order.sweep(Optional.empty(), SHOP)))
                .hasMessageContainingAll("at most 50000 coins", "time-cli wallet merge");
        assertThatThrownBy(() -> account(node).prepare(order(MILLION + 1)))
                .hasMessageContaining("the wallet holds 1000000 TIME");
        assertThat(node.listed()).isEqualTo(2 * 51_000);
    }

    @Test
    void aPaymentOfMoreCoinsThanTheFileHoldsAsksForAMerge() {
        Account account = account(new RewardNode(own, 52_000));

        assertThatThrownBy(() -> account.prepare(order(51_000))).hasMessageContaining("time-cli wallet merge");
        assertThatThrownBy(() -> account.prepare(order(53_000))).hasMessageContaining("52000 TIME in 52000 coins");
    }

    @Test
    void theLargestCoinsCoverWhatOneTransactionCanPayOrLock() throws WalletException {
        LargestCoins largest = new LargestCoins();
        largest.addAll(IntStream.rangeClosed(1, 600).mapToObj(node::reward).toList());

        assertThat(largest.cover(498 * TIME)).isTrue();
        assertThat(largest.cover(499 * TIME)).isFalse();
        assertThat(Registration.fund(largest.coins(), Optional.empty(), 498 * TIME, _ -> SHOP, RuleSet.FIRST).coins())
                .hasSize(499);
    }

    private Account account(WalletNode chain) {
        return new Account(file, chain, Pace.of(InstantSource.fixed(Instant.EPOCH)), _ -> {});
    }

    private static Order order(long time) {
        return Order.pay(Optional.empty(), List.of(new Recipient(SHOP, time * TIME)));
    }
}

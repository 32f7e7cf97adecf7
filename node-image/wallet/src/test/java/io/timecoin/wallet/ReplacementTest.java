package io.timecoin.wallet;

import static io.timecoin.wallet.MemoryNode.TIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payee has a payment of 10 TIME whose coin of 100 TIME is frozen, and the wallet has a better coin for it now. */
class ReplacementTest {
    private static final Address SHOP = MemoryNode.outsider(1);
    private static final Duration TIMEOUT = Duration.ofMillis(20);

    private final MemoryNode node = new MemoryNode(RuleSet.NEWEST);
    private final List<Address> own = MemoryNode.newWallet().addresses(0, 2);
    private final List<WalletFile> files = new ArrayList<>();
    private final Path folder;
    private final Coin coin = node.mint(own.getFirst(), 100 * TIME);

    ReplacementTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void close() throws IOException {
        for (WalletFile file : files) {
            file.close();
        }
    }

    @Test
    void theBalanceSaysWhenTheCoinIsBack() throws Exception {
        Instant back = node.now().plus(MemoryNode.UNTIL_FREED);
        freeze("w-1");
        node.sleep(Holdings.FROZEN_AFTER.multipliedBy(2));

        assertThat(account().balances().unspendable().entries())
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.state()).isEqualTo(Holdings.State.FROZEN);
                    assertThat(entry.freeAt()).contains(back);
                    assertThat(entry.cause()).endsWith("back within a few blocks of " + back);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "w-1"})
    void aRestoredWalletSpendsTheFreedCoin(String id) throws Exception {
        PendingSpend frozen = freeze(id);
        node.closeSet();

        restore();
        pay(order(id, 10));

        assertThat(node.accept(frozen.transaction())).isPresent();
        assertThat(node.received(SHOP)).isEqualTo(10 * TIME);
    }

    @Test
    void aRestoredWalletDoesNotRepeatAFrozenPaymentUntilTheCoinIsBack() throws Exception {
        PendingSpend frozen = freeze("");
        restore();

        assertThatThrownBy(() -> pay(order("", 10)))
                .hasMessageContainingAll(frozen.txid().toHex(), "within a few blocks of");
        pay(Order.pay(Optional.empty(), List.of(new Recipient(MemoryNode.outsider(2), TIME))));
        assertThat(node.received(MemoryNode.outsider(2))).isEqualTo(TIME);
    }

    @Test
    void aForgottenPaymentIsKeptInTheFileUntilItsReplacementIsFinal() throws Exception {
        PendingSpend frozen = freeze("w-1");
        node.closeSet();
        account().outbox().forget(frozen);
        files.removeLast().close();
        files.add(WalletFile.open(folder.resolve("copy-0"), MemoryNode.PASSPHRASE));
        assertThat(files.getLast().wallet().forgotten()).containsExactly(frozen);

        pay(order("w-1", 10));
        account().outbox().settle();

        assertThat(node.accept(frozen.transaction())).isPresent();
        assertThat(node.received(SHOP)).isEqualTo(10 * TIME);
        assertThat(files.getLast().wallet().forgotten()).isEmpty();
    }

    @Test
    void aForgottenPaymentThatThePayeeCollectsIsReported() throws Exception {
        PendingSpend frozen = freeze("");
        node.closeSet();
        account().outbox().forget(frozen);
        node.accept(frozen.transaction());
        node.advance();

        assertThat(account().forgottenLike(order("", 10))).containsExactly(frozen.txid());
        assertThat(account().outbox().settle()).containsEntry(frozen.txid(), new SpendOutcome.Final());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "w-2"})
    void aNewPaymentWaitsUntilThePendingOneHasTakenItsFreedCoin(String id) throws Exception {
        freeze("w-1");
        node.closeSet();

        assertThatThrownBy(() -> pay(order(id, 1))).hasMessageContaining("first run time-cli wallet resend");
        account().resend(TIMEOUT);
        pay(order(id, 1));

        assertThat(node.received(SHOP)).isEqualTo(11 * TIME);
    }

    @Test
    void aPaymentToItselfDoesNotWaitForThat() throws Exception {
        freeze("w-1");
        node.closeSet();
        Address to = own.getFirst();
        long before = node.received(to);

        pay(Order.pay(Optional.empty(), List.of(new Recipient(to, TIME))));

        assertThat(node.received(to)).isGreaterThanOrEqualTo(before + TIME);
    }

    @Test
    void aSweepWaitsForAFrozenTransactionThatMayPayItsId() throws Exception {
        node.freeze(coin);
        node.mint(own.getLast(), TIME);
        restore();

        assertThatThrownBy(() -> pay(Order.sweep(Optional.of("s-1"), SHOP))).hasMessageContaining("may pay this id");
        pay(Order.sweep(Optional.empty(), SHOP));

        assertThat(node.received(SHOP)).isBetween(TIME / 2, TIME);
    }

    @Test
    void aLeaveThatGotNoQuorumHoldsUpNoPayment() throws Exception {
        Coin collateral = node.mint(own.getFirst(), TIME);
        node.freeze(collateral);
        node.closeSet();
        OwnedKey key = MemoryNode.newWallet().keys().values().iterator().next();
        node.register(collateral, new Member(key.signer().publicKey(), MasternodeTier.FREE, SHOP.toString(), "mine"));
        restore();

        pay(order("w-1", 10));

        assertThat(node.received(SHOP)).isEqualTo(10 * TIME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNetworkAcceptsTheFeeOfAReplacementFromSeveralAddresses(boolean isCrowded) throws Exception {
        freeze("");
        node.closeSet();
        for (int i = 0; i < 30; i++) {
            node.mint(own.getLast(), TIME / 100);
            node.freeze(node.mint(own.getLast(), TIME / 100));
        }
        node.closeSet();
        if (isCrowded) {
            node.crowdBlocks();
        }
        restore();

        pay(order("", 1));

        assertThat(node.received(SHOP)).isEqualTo(TIME);
        assertThat(node.disputes(own)).isEmpty();
    }

    @Test
    void aReplacementIsNeverSplit() throws Exception {
        freeze("");
        node.closeSet();
        for (int i = 0; i < CoinSelection.MAX_INPUTS + 50; i++) {
            node.mint(own.getFirst(), TIME);
        }
        restore();

        assertThatThrownBy(() -> account().prepare(order("", 650)))
                .hasMessageContaining("time-cli send " + coin.owner());
        pay(Order.pay(Optional.empty(), List.of(new Recipient(coin.owner(), TIME / 1_000))));
        assertThat(account().prepare(order("", 650)).plan().drafts()).hasSize(2);
    }

    @Test
    void forgottenPaymentsAreLimited() throws Exception {
        PendingSpend frozen = freeze("");
        WalletFile file = files.getLast();
        file.update(wallet -> {
            Wallet full = wallet;
            for (int i = 0; i < Wallet.MAX_FORGOTTEN; i++) {
                full = full.withForgotten(new PendingSpend(new Transaction(1, List.of(), List.of(), 0, i), i));
            }
            return full;
        });

        assertThatThrownBy(() -> Outbox.forgetUnchecked(file, frozen)).hasMessageContaining("at most 100 forgotten");
        assertThat(file.wallet().pending()).containsExactly(frozen);
    }

    private PendingSpend freeze(String id) throws Exception {
        restore();
        node.quorum(false);
        pay(order(id, 10));
        node.quorum(true);
        OwnedKey key = MemoryNode.newWallet().keys().values().iterator().next();
        node.holdElsewhere(
                Spending.sign(
                                MemoryNode.CHAIN,
                                List.of(coin),
                                List.of(Spending.output(TIME, SHOP)),
                                _ -> key.signer(),
                                node.now())
                        .transaction());
        node.mint(own.getLast(), 11 * TIME);
        // Signed in the same second, a replacement would be the same transaction.
        node.sleep(Duration.ofSeconds(1));
        return files.getLast().wallet().pending().getFirst();
    }

    private void restore() throws Exception {
        files.add(
                WalletFile.create(
                        folder.resolve("copy-" + files.size()),
                        MemoryNode.newWallet().withDerived(own.size()),
                        MemoryNode.PASSPHRASE,
                        MemoryNode.CHEAP));
    }

    private Account account() {
        return new Account(files.getLast(), node, node, _ -> {}, _ -> {}, 2);
    }

    private void pay(Order order) throws Exception {
        account().send(account().prepare(order), TIMEOUT);
    }

    private static Order order(String id, long amount) {
        return Order.pay(Optional.of(id).filter(text -> !text.isEmpty()), List.of(new Recipient(SHOP, amount * TIME)));
    }
}

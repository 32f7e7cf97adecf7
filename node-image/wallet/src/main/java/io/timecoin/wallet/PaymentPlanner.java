package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Plans payments with the least fee, or with the fee by size while blocks are crowded.
 *
 * @param notices receives the reason for a fee that is higher than usual
 */
record PaymentPlanner(WalletNode node, Consumer<String> notices) {
    /** Coins to search for a single transaction that suffices, before a payment is split into several. */
    private static final int SEARCH_BEFORE_SPLIT = 10_000;

    /**
     * @param isCrowded whether blocks are crowded and the least fee would not pay for the plan's size
     */
    private record Priced(PaymentPlan plan, boolean isCrowded) {
        boolean mayWait() {
            return isCrowded && !FeeBySize.isPaid(plan);
        }
    }

    PaymentPlan pay(CoinSearch search, List<Recipient> recipients)
            throws WalletException, NodeException, InterruptedException {
        RuleSet rules = node.rules();
        return announce(
                search.until(
                        Recipient.total(recipients),
                        coins -> pay(coins, recipients, rules),
                        priced ->
                                !priced.mayWait()
                                        && (priced.plan().drafts().size() == 1
                                                || search.count() >= SEARCH_BEFORE_SPLIT)));
    }

    /**
     * Plans a payment that spends the required coins, or as many of them as one transaction takes.
     *
     * @return empty if it needs several transactions, of which the later ones could become final without the first
     */
    Optional<PaymentPlan> payWith(List<Coin> required, CoinSearch search, List<Recipient> recipients)
            throws WalletException, NodeException, InterruptedException {
        for (Recipient recipient : recipients) {
            CoinSelection.requirePayable(recipient);
        }
        RuleSet rules = node.rules();
        boolean isCrowded = node.needsFeeBySize();
        List<Coin> first = CoinSelection.largestFirst(required).stream().limit(CoinSelection.MAX_INPUTS).toList();
        return search.until(
                Recipient.total(recipients),
                coins -> {
                    Optional<PaymentPlan.Draft> draft =
                            new RequiredCoins(first, recipients, rules, isCrowded)
                                    .pay(coins)
                                    .or(() -> new RequiredCoins(first, recipients, rules, false).pay(coins));
                    if (draft.isEmpty() && coins.size() <= CoinSelection.MAX_INPUTS) {
                        throw CoinSelection.insufficient(coins, Recipient.total(recipients));
                    }
                    return draft.map(one -> new PaymentPlan(List.of(one)));
                },
                Optional::isPresent);
    }

    private Priced pay(List<Coin> coins, List<Recipient> recipients, RuleSet rules)
            throws WalletException, NodeException, InterruptedException {
        PaymentPlan cheapest = SelfPayment.discount(PaymentPlan.pay(coins, recipients, rules), rules, false, false);
        if (FeeBySize.isPaid(cheapest) || !node.needsFeeBySize()) {
            return new Priced(cheapest, false);
        }
        return new Priced(
                FeeBySize.pay(coins, recipients, rules)
                        .map(plan -> SelfPayment.discount(plan, rules, false, true))
                        .orElse(cheapest),
                true);
    }

    /** Plans to send all these coins, less the fees. */
    PaymentPlan sweep(List<Coin> coins, Address to) throws WalletException, NodeException, InterruptedException {
        PaymentPlan cheapest = cheapestSweep(coins, to);
        return FeeBySize.isPaid(cheapest) || !node.needsFeeBySize()
                ? cheapest
                : announce(new Priced(FeeBySize.sweep(cheapest), true));
    }

    /** Like {@link #sweep}, as if blocks were not crowded. */
    PaymentPlan cheapestSweep(List<Coin> coins, Address to)
            throws WalletException, NodeException, InterruptedException {
        return SelfPayment.discount(PaymentPlan.sweep(coins, to), node.rules(), true, false);
    }

    private PaymentPlan announce(Priced priced) {
        if (priced.isCrowded()) {
            notices.accept(
                    priced.mayWait()
                            ? "blocks are crowded, and the coins are too small to pay for their size, so the payment may have to wait"
                            : "blocks are crowded, so the fee follows the payment's size: 0.001 TIME per 1,000 bytes");
        }
        return priced.plan();
    }
}

package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.TxOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The unsigned transactions of a payment: one, or several where it needs more than {@link CoinSelection#MAX_INPUTS}
 * coins. They spend different coins, so they can be submitted in any order. Amounts are units of 10^-8 TIME.
 */
public record PaymentPlan(List<Draft> drafts) {
    static final PaymentPlan EMPTY = new PaymentPlan(List.of());

    /**
     * One transaction.
     *
     * @param change returns to the owner of the first coin; 0 for none
     */
    public record Draft(List<Coin> coins, List<Recipient> paid, long change, long fee) {
        public Draft {
            coins = List.copyOf(coins);
            paid = List.copyOf(paid);
        }

        List<TxOutput> outputs() {
            List<TxOutput> outputs = new ArrayList<>();
            paid.forEach(one -> outputs.add(Spending.output(one.amount(), one.address())));
            if (change > 0) {
                outputs.add(Spending.output(change, coins.getFirst().owner()));
            }
            return outputs;
        }
    }

    public PaymentPlan {
        drafts = List.copyOf(drafts);
    }

    /**
     * Plans a payment of the full amount to each recipient.
     *
     * @throws WalletException if an amount is dust or the coins are insufficient
     */
    public static PaymentPlan pay(List<Coin> coins, List<Recipient> recipients, RuleSet rules) throws WalletException {
        return pay(coins, recipients, rules, 0);
    }

    /**
     * @param extraFee added to the least fee of each transaction
     */
    static PaymentPlan pay(List<Coin> coins, List<Recipient> recipients, RuleSet rules, long extraFee)
            throws WalletException {
        long available = CoinSelection.sum(coins);
        for (Recipient recipient : recipients) {
            CoinSelection.requirePayable(recipient);
            if (recipient.amount() > available) {
                throw CoinSelection.insufficient(coins, recipient.amount());
            }
        }
        List<Draft> drafts = new ArrayList<>();
        Deque<Recipient> unpaid = new ArrayDeque<>(recipients);
        List<Coin> left = CoinSelection.largestFirst(coins);
        while (true) {
            List<Coin> largest = left.subList(0, Math.min(left.size(), CoinSelection.MAX_INPUTS));
            long owed = Recipient.total(List.copyOf(unpaid)) + extraFee;
            if (CoinSelection.sum(largest) - owed >= Fees.least(owed)) {
                Payment last = CoinSelection.pay(left, owed, rules);
                drafts.add(new Draft(last.coins(), List.copyOf(unpaid), last.change(), last.fee() + extraFee));
                return new PaymentPlan(drafts);
            }
            if (largest.size() == left.size()) {
                throw CoinSelection.insufficient(coins, Recipient.total(recipients));
            }
            drafts.add(spendAll(largest, unpaid, extraFee));
            left = left.subList(largest.size(), left.size());
        }
    }

    /** Spends all these coins on the first recipients in the queue. Neither a partial payment nor its rest is dust. */
    private static Draft spendAll(List<Coin> coins, Deque<Recipient> unpaid, long extraFee) throws WalletException {
        long room = CoinSelection.payAll(coins).amount() - extraFee;
        List<Recipient> paid = new ArrayList<>();
        while (unpaid.getFirst().amount() <= room) {
            room -= unpaid.getFirst().amount();
            paid.add(unpaid.removeFirst());
        }
        Recipient next = unpaid.getFirst();
        long part = Math.min(room, next.amount() - Fees.DUST);
        if (part >= Fees.DUST) {
            paid.add(new Recipient(next.address(), part));
            unpaid.removeFirst();
            unpaid.addFirst(new Recipient(next.address(), next.amount() - part));
        }
        if (paid.isEmpty()) {
            throw CoinSelection.insufficient(coins, next.amount());
        }
        return new Draft(coins, paid, 0, CoinSelection.sum(coins) - Recipient.total(paid));
    }

    /**
     * Sends every coin, less the fees.
     *
     * @throws WalletException if the coins do not cover the fees
     */
    public static PaymentPlan sweep(List<Coin> coins, Address to) throws WalletException {
        List<Coin> sorted = CoinSelection.largestFirst(coins);
        int count = Math.max(1, Math.ceilDiv(sorted.size(), CoinSelection.MAX_INPUTS));
        List<Draft> drafts = new ArrayList<>();
        for (int first = 0; first < count; first++) {
            // Distributed round-robin, so that no transaction gets only coins too small for its
            // fee.
            Payment all =
                    CoinSelection.payAll(
                            IntStream.iterate(first, i -> i < sorted.size(), i -> i + count)
                                    .mapToObj(sorted::get)
                                    .toList());
            drafts.add(new Draft(all.coins(), List.of(new Recipient(to, all.amount())), 0, all.fee()));
        }
        return new PaymentPlan(drafts);
    }

    public List<Coin> coins() {
        return drafts.stream().flatMap(draft -> draft.coins().stream()).toList();
    }

    public List<Recipient> paid() {
        return drafts.stream().flatMap(draft -> draft.paid().stream()).toList();
    }

    public long amount() {
        return Recipient.total(paid());
    }

    public long change() {
        return drafts.stream().mapToLong(Draft::change).sum();
    }

    public long fee() {
        return drafts.stream().mapToLong(Draft::fee).sum();
    }
}

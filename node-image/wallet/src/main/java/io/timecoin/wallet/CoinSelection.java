package io.timecoin.wallet;

import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.wallet.WalletException.Reason;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the coins for a payment. Under rule set 1 the fee is a share of all outputs, including change (protocol.md,
 * Transactions), so the selection with the smallest sum is the cheapest.
 */
public final class CoinSelection {
    /** Maximum inputs per transaction. Each takes 144 bytes and costs every masternode a signature check. */
    public static final int MAX_INPUTS = 500;

    private CoinSelection() {}

    /**
     * Returns the cheapest selection found, with a fee that suffices for any rule set and change address.
     *
     * @param coins the spendable coins
     * @param amount units of 10^-8 TIME
     * @throws WalletException if the amount is dust or the coins are insufficient
     */
    public static Payment pay(List<Coin> coins, long amount) throws WalletException {
        requirePayable(amount);
        List<Coin> ascending =
                coins.stream()
                        .sorted(
                                Comparator.comparingLong(Coin::value)
                                        .thenComparing(coin -> coin.outpoint().txid())
                                        .thenComparingInt(coin -> coin.outpoint().vout()))
                        .toList();
        return Stream.of(single(ascending, amount), first(ascending, amount), first(ascending.reversed(), amount))
                .flatMap(Optional::stream)
                .map(chosen -> withoutRedundant(chosen, amount))
                .flatMap(chosen -> settle(chosen, amount).stream())
                .min(Comparator.comparingLong(Payment::fee).thenComparingInt(payment -> payment.coins().size()))
                .orElseThrow(() -> insufficient(ascending, amount));
    }

    /**
     * Selects coins with the minimum fee of a rule set. The change must go to the owner of the first coin.
     *
     * @throws WalletException if the amount is dust or the coins are insufficient
     */
    public static Payment pay(List<Coin> coins, long amount, RuleSet rules) throws WalletException {
        Payment payment = pay(coins, amount);
        long fee = Fees.least(amount);
        long change = sum(payment.coins()) - amount - fee;
        // Every coin is needed, so the change is smaller than any of them and its owner gains
        // nothing.
        return rules.chargesGains() && change >= Fees.DUST
                ? new Payment(payment.coins(), amount, change, fee)
                : payment;
    }

    /**
     * Pays the sum of the largest {@value #MAX_INPUTS} coins, less the fee, to one recipient. {@link PaymentPlan#sweep}
     * handles any number of coins.
     */
    public static Payment payAll(List<Coin> coins) throws WalletException {
        List<Coin> largest = largestFirst(coins).stream().limit(MAX_INPUTS).toList();
        long sum = sum(largest);
        long fee = fee(sum);
        if (sum - fee < Fees.DUST) {
            throw insufficient(largest, Fees.DUST);
        }
        return new Payment(largest, sum - fee, 0, fee);
    }

    static void requirePayable(Recipient recipient) throws WalletException {
        if (recipient.amount() < Fees.DUST) {
            throw new WalletException(
                    Reason.BAD_INPUT,
                    "%s would get %s TIME, but the smallest amount is %s TIME; nothing was sent"
                            .formatted(recipient.address(), time(recipient.amount()), time(Fees.DUST)));
        }
    }

    private static void requirePayable(long amount) throws WalletException {
        if (amount < Fees.DUST) {
            throw new WalletException(
                    Reason.BAD_INPUT, "the smallest amount is " + time(Fees.DUST) + " TIME, not " + time(amount));
        }
    }

    /** Selects the smallest coin that covers the payment alone. */
    private static Optional<List<Coin>> single(List<Coin> ascending, long amount) {
        return ascending.stream().filter(coin -> covers(coin.value(), amount)).findFirst().map(List::of);
    }

    /** Selects coins in order until they cover the payment. */
    private static Optional<List<Coin>> first(List<Coin> ordered, long amount) {
        List<Coin> chosen = new ArrayList<>();
        long sum = 0;
        for (Coin coin : ordered) {
            chosen.add(coin);
            sum = Math.addExact(sum, coin.value());
            if (chosen.size() > MAX_INPUTS) {
                return Optional.empty();
            }
            if (covers(sum, amount)) {
                return Optional.of(chosen);
            }
        }
        return Optional.empty();
    }

    /** Drops every coin that the payment does not need, largest first. */
    private static List<Coin> withoutRedundant(List<Coin> chosen, long amount) {
        List<Coin> kept = new ArrayList<>(chosen);
        long sum = sum(chosen);
        for (Coin coin : largestFirst(chosen)) {
            if (covers(sum - coin.value(), amount)) {
                kept.remove(coin);
                sum -= coin.value();
            }
        }
        return kept;
    }

    /** Whether coins of this sum pay the amount and the least fee, as they do when no change is left. */
    private static boolean covers(long sum, long amount) {
        return sum - amount >= Fees.least(amount);
    }

    private static Optional<Payment> settle(List<Coin> coins, long amount) {
        long sum = sum(coins);
        long fee = fee(sum);
        long change = sum - amount - fee;
        if (change < 0) {
            // Without change the outputs are smaller, and with them the fee.
            long rest = sum - amount;
            return covers(sum, amount) ? Optional.of(new Payment(coins, amount, 0, rest)) : Optional.empty();
        }
        // Change too small to be an output goes to the fee.
        return Optional.of(
                change < Fees.DUST
                        ? new Payment(coins, amount, 0, fee + change)
                        : new Payment(coins, amount, change, fee));
    }

    /** Returns the minimum fee for inputs of this sum, when the rest goes to outputs. */
    private static long fee(long sum) {
        long fee = Math.max(Fees.MINIMUM, sum / (Fees.RATE_DIVISOR + 1));
        while (fee < Fees.least(sum - fee)) {
            fee++;
        }
        return fee;
    }

    static List<Coin> largestFirst(List<Coin> coins) {
        return coins.stream().sorted(Comparator.comparingLong(Coin::value).reversed()).toList();
    }

    static long sum(List<Coin> coins) {
        return coins.stream().mapToLong(Coin::value).reduce(0, Math::addExact);
    }

    static WalletException insufficient(List<Coin> coins, long amount) {
        return insufficient(coins.size(), sum(coins), amount);
    }

    static WalletException insufficient(long coins, long sum, long amount) {
        String limit =
                coins > MAX_INPUTS && sum - amount >= Fees.least(amount)
                        ? "; one transaction takes "
                                + MAX_INPUTS
                                + " coins at most: merge them first with time-cli wallet merge"
                        : "";
        return new WalletException(
                Reason.INSUFFICIENT_FUNDS,
                "%s TIME in %d %s can be spent now, and %s TIME and a fee of at least %s TIME are needed%s"
                        .formatted(
                                time(sum),
                                coins,
                                coins == 1 ? "coin" : "coins",
                                time(amount),
                                time(Fees.least(amount)),
                                limit));
    }

    static String time(long units) {
        return BigDecimal.valueOf(units)
                .divide(BigDecimal.valueOf(TxOutput.UNITS_PER_TIME))
                .stripTrailingZeros()
                .toPlainString();
    }
}

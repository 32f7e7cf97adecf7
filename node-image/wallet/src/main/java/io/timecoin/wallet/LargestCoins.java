package io.timecoin.wallet;

import io.timecoin.node.chain.Fees;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the largest coins of a listing, so that a payer can stop reading once they suffice, and never holds more than
 * it can spend.
 */
public final class LargestCoins {
    /** Coins to read before choosing. Their listing takes a small part of a command's time, and gives a good choice. */
    public static final int FIRST_PAGE = 1_000;

    private List<Coin> kept = List.of();

    /** Adds spendable coins, and drops the smallest beyond {@link Wallet#MAX_PENDING_COINS}. */
    public void addAll(List<Coin> coins) {
        kept =
                CoinSelection.largestFirst(Stream.concat(kept.stream(), coins.stream()).toList()).stream()
                        .limit(Wallet.MAX_PENDING_COINS)
                        .toList();
    }

    /** Returns the coins, largest first. */
    public List<Coin> coins() {
        return kept;
    }

    /**
     * Whether one transaction of these coins can pay or lock an amount, with the fee of any rule set and with change.
     *
     * @param amount units of 10^-8 TIME
     */
    public boolean cover(long amount) {
        // A registration keeps one input for the collateral that it replaces.
        long sum = CoinSelection.sum(kept.stream().limit(CoinSelection.MAX_INPUTS - 1).toList());
        return sum - Fees.least(sum) - Fees.DUST >= amount;
    }
}

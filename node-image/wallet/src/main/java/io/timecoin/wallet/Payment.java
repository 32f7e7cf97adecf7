package io.timecoin.wallet;

import java.util.List;

/**
 * A coin selection, with its sum split into the amount, the change and the fee, in units of 10^-8 TIME.
 *
 * @param change 0 for none
 */
public record Payment(List<Coin> coins, long amount, long change, long fee) {
    public Payment {
        coins = List.copyOf(coins);
    }
}

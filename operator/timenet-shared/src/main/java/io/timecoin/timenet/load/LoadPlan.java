package io.timecoin.timenet.load;

import io.timecoin.node.chain.EarlySlots;
import java.time.Duration;

/**
 * The parameters of a load test.
 *
 * @param rate payments per second
 * @param seconds the duration
 * @param doubleSpends how many payments per thousand are conflicting pairs, sent to two nodes
 * @param grace the time for all payments to be final and in a block, beyond one block interval after the last, or after
 *     the slot of an early block
 */
public record LoadPlan(int rate, int seconds, int doubleSpends, Duration grace) {
    /** Coins per unit of rate: each coin idles this many seconds between spends, which keeps chains short. */
    private static final int COINS_PER_RATE = 3;

    /** Spends of one coin between two blocks: well below the 25 ancestors that a node of 1.6.0 may insist on. */
    private static final int SPENDS_PER_BLOCK = 10;

    private static final int MIN_COINS = 100;

    /** The maximum number of keys; each owns many coins. */
    private static final int MAX_OWNERS = 200;

    /** Returns the total number of payments. */
    public int spends() {
        return Math.multiplyExact(rate, seconds);
    }

    /**
     * Returns how long after the last payment all must be final and in a block.
     *
     * @param untilEarlySlot the time from that payment to the slot of the newest block that came early; not positive
     *     without one
     */
    Duration patience(Duration blockInterval, Duration untilEarlySlot) {
        long gap = Math.clamp(untilEarlySlot.toSeconds(), 0, EarlySlots.lead(blockInterval).toSeconds());
        return grace.plus(blockInterval).plusSeconds(gap);
    }

    /** Returns the number of coins in circulation. */
    int coins(Duration blockInterval) {
        long forOneBlock = rate * Math.min(seconds, blockInterval.toSeconds()) / SPENDS_PER_BLOCK;
        int resting = Math.max(COINS_PER_RATE * rate, Math.toIntExact(forOneBlock));
        return Math.max(MIN_COINS, resting) + spends() * doubleSpends / 1_000;
    }

    /** Returns the number of keys that own the coins. */
    int owners(Duration blockInterval) {

        return Math.min(MAX_OWNERS, coins(blockInterval) / 5);
    }
}

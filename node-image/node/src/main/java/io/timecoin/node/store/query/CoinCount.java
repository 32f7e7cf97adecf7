package io.timecoin.node.store.query;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import java.util.Optional;

/**
 * The number and the value of one owner's unspent outputs after a block, as far as they have been counted. Outputs are
 * counted in the order of their binary outpoints.
 *
 * @param last the last outpoint that the count has passed; empty before the first
 * @param isComplete whether it has passed all of them
 * @param units of 10^-8 TIME
 */
public record CoinCount(long height, Hash block, Optional<OutPoint> last, boolean isComplete, long coins, long units) {

    /** A count that has not begun, and belongs to no block. */
    public static final CoinCount NONE = new CoinCount(-1, Hash.ZERO, Optional.empty(), false, 0, 0);

    /** Returns the same numbers for another block. */
    public CoinCount at(long otherHeight, Hash otherBlock) {
        return new CoinCount(otherHeight, otherBlock, last, isComplete, coins, units);
    }

    /** Adds outputs, or subtracts them if the numbers are negative. */
    public CoinCount plus(long moreCoins, long moreUnits) {
        return new CoinCount(height, block, last, isComplete, coins + moreCoins, Math.addExact(units, moreUnits));
    }

    /** Returns the count that has passed this outpoint too. */
    public CoinCount through(OutPoint outpoint) {
        return new CoinCount(height, block, Optional.of(outpoint), false, coins, units);
    }

    public CoinCount completed() {
        return new CoinCount(height, block, last, true, coins, units);
    }

    /** Whether the count has passed this outpoint. */
    public boolean covers(OutPoint outpoint) {
        return isComplete
                || last.filter(end -> Bincode.encode(outpoint).compareTo(Bincode.encode(end)) <= 0).isPresent();
    }

    /** Estimates the progress, from 0 to 99. */
    public int percentDone() {
        return isComplete ? 99 : last.map(CoinCount::percentBelow).orElse(0);
    }

    /** Estimates the percentage of all outpoints that precede this one. Txids are hashes, so they are spread evenly. */
    public static int percentBelow(OutPoint outpoint) {
        return (int) ((Integer.toUnsignedLong(outpoint.txid().bytes().head()) * 100) >>> Integer.SIZE);
    }
}

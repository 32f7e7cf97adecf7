package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.OutPoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads a wallet's spendable coins for one payment, and only as many as that payment needs. Amounts are units of 10^-8
 * TIME.
 */
final class CoinSearch {
    private final WalletNode node;
    private final Collection<Address> owners;
    private final Set<OutPoint> reserved;
    private final OutputScan scan;
    private final LargestCoins largest = new LargestCoins();
    private long count;
    private long sum;

    /** Plans a payment from some coins. */
    interface Attempt<T> {
        /** Fails with {@link WalletException.Reason#INSUFFICIENT_FUNDS} if it needs more coins. */
        T with(List<Coin> coins) throws WalletException, NodeException, InterruptedException;
    }

    /**
     * @param reserved the inputs of the wallet's pending transactions, which the node may not know
     */
    CoinSearch(WalletNode node, Collection<Address> owners, Set<OutPoint> reserved, Consumer<String> progress) {
        this.node = node;
        this.owners = owners;
        this.reserved = reserved;
        this.scan = new OutputScan(node, owners, progress);
    }

    static boolean isSpendable(WalletNode.Output output, Set<OutPoint> reserved) {
        return output.hold().isEmpty() && !reserved.contains(output.coin().outpoint());
    }

    /**
     * Reads more and more coins until an attempt gives a good result, or there are no more.
     *
     * @param needed the least that the wallet must hold for any attempt to succeed
     */
    <T> T until(long needed, Attempt<T> attempt, Predicate<T> isGood)
            throws WalletException, NodeException, InterruptedException {
        while (true) {
            boolean wasLarge = hasDroppedCoins();
            readMore();
            try {
                T result = attempt.with(largest.coins());
                if (!scan.hasNext() || isGood.test(result)) {
                    return result;
                }
            } catch (WalletException e) {
                if (e.reason() != WalletException.Reason.INSUFFICIENT_FUNDS) {
                    throw e;
                }
                if (!scan.hasNext()) {
                    throw hasDroppedCoins() ? shortage(needed, e) : e;
                }
                if (hasDroppedCoins() && !wasLarge) {
                    requireTotal(needed);
                }
            }
        }
    }

    /**
     * Reads every spendable coin.
     *
     * @throws WalletException as soon as there are more than one payment can spend
     */
    List<Coin> all() throws WalletException, NodeException, InterruptedException {
        while (scan.hasNext()) {
            readMore();
            if (hasDroppedCoins()) {
                throw tooManyCoins("the wallet has more");
            }
        }
        return largest.coins();
    }

    /** The number of spendable coins read so far. */
    long count() {
        return count;
    }

    /** The wallet's spendable balance, if every coin has been read. */
    OptionalLong spendable() {
        return scan.hasNext() ? OptionalLong.empty() : OptionalLong.of(sum);
    }

    /** Reads at least a small page's worth, however thinly the coins are spread over the addresses. */
    private void readMore() throws NodeException, InterruptedException {
        List<Coin> coins = new ArrayList<>();
        int listed = 0;
        while (scan.hasNext() && listed < LargestCoins.FIRST_PAGE) {
            for (WalletNode.Output output : scan.next()) {
                listed++;
                if (isSpendable(output, reserved)) {
                    coins.add(output.coin());
                }
            }
        }
        count += coins.size();
        sum = Math.addExact(sum, CoinSelection.sum(coins));
        largest.addAll(coins);
    }

    private boolean hasDroppedCoins() {
        return count > largest.coins().size();
    }

    /** Spares a large wallet the rest of its listing if the node's totals show that it cannot pay. */
    private void requireTotal(long needed) throws WalletException, NodeException, InterruptedException {
        long total = 0;
        for (List<Address> batch : OutputScan.batches(owners)) {
            Optional<WalletNode.Summary> summary = node.summary(batch);
            if (summary.isEmpty()) {
                return;
            }
            total = Math.addExact(total, summary.get().total());
        }
        if (total < needed) {
            throw new WalletException(
                    WalletException.Reason.INSUFFICIENT_FUNDS,
                    "the wallet holds %s TIME, and %s TIME and a fee are needed"
                            .formatted(CoinSelection.time(total), CoinSelection.time(needed)));
        }
    }

    private WalletException shortage(long needed, WalletException ofLargest) {
        if (sum - needed < Fees.least(needed)) {
            return CoinSelection.insufficient(count, sum, needed);
        }
        return CoinSelection.sum(largest.coins()) - needed < Fees.least(needed)
                ? tooManyCoins("this one needs more")
                : ofLargest;
    }

    private static WalletException tooManyCoins(String found) {
        return new WalletException(
                WalletException.Reason.INSUFFICIENT_FUNDS,
                "a payment can spend at most %d coins, and %s; nothing was sent. Merge them first with time-cli wallet merge"
                        .formatted(Wallet.MAX_PENDING_COINS, found));
    }
}

package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Merges any number of coins into one for each address, in steps of one transaction. A step is final before the next is
 * signed, so the wallet file holds one step at most, and a merge that was interrupted is continued by starting another.
 * One instance does one merge. Amounts are units of 10^-8 TIME.
 */
public final class CoinMerge {
    /** Addresses that are listed together. Each may hold back a transaction's worth of coins in memory. */
    private static final int ADDRESSES_AT_ONCE = 100;

    /** Coins that the minimum fee pays the size of, so that crowded blocks do not matter. */
    private static final int SMALL_STEP = 5;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final WalletNode node;
    private final Pace pace;
    private final Optional<Duration> patience;
    private final Consumer<String> progress;
    private final List<Address> owners;
    private final Supplier<Set<OutPoint>> reserved;
    private final Pauses pauses;
    private final Optional<Address> target;
    private final Step step;
    private final PaymentPlanner planner;

    /** The coins that wait for a step, by the address that they will be merged at. */
    private final Map<Address, List<Coin>> waiting = new LinkedHashMap<>();

    /** The results of the steps, which the listing may show again, and which are merged with each other last. */
    private final Map<OutPoint, Coin> results = new LinkedHashMap<>();

    /** Whether blocks have stayed crowded for longer than this merge's own steps could cause. */
    private boolean staysCrowded;

    private Tally tally = new Tally(0, 0, 0);

    /**
     * The steps that a merge has completed.
     *
     * @param removed by how many coins the wallet has become smaller
     */
    public record Tally(int transactions, long removed, long fee) {}

    /** Performs or simulates one transaction of a merge. */
    public interface Step {
        /**
         * Returns the transaction's ID once it is final, or empty to end the merge.
         *
         * @param before the steps so far
         */
        Optional<Hash> perform(PaymentPlan.Draft draft, Tally before)
                throws WalletException, NodeException, InterruptedException, IOException;
    }

    /**
     * @param patience how long to wait while blocks are crowded; empty to plan as if they never were
     */
    CoinMerge(
            WalletNode node,
            Pace pace,
            Optional<Duration> patience,
            Consumer<String> progress,
            List<Address> owners,
            Supplier<Set<OutPoint>> reserved,
            Pauses pauses,
            Optional<Address> target,
            Step step,
            Consumer<String> notices) {
        this.node = node;
        this.pace = pace;
        this.patience = patience;
        this.progress = progress;
        this.owners = owners;
        this.reserved = reserved;
        this.pauses = pauses;
        this.target = target;
        this.step = step;
        Set<String> said = new HashSet<>();
        this.planner =
                new PaymentPlanner(
                        node,
                        notice -> {
                            if (said.add(notice)) {
                                notices.accept(notice);
                            }
                        });
    }

    /** Returns a step that sends nothing, with which a merge only counts its cost. */
    static Step simulation(Consumer<String> progress) {
        return (_, before) -> {
            progress.accept("counting the cost: " + before.removed() + " coins so far");
            return Optional.of(Sha256.hash(Bytes.utf8("simulated step " + before.transactions())));
        };
    }

    Tally run() throws WalletException, NodeException, InterruptedException, IOException {
        for (List<Address> group : owners.stream().gather(Gatherers.windowFixed(ADDRESSES_AT_ONCE)).toList()) {
            if (!mergeFullSteps(group) || (target.isEmpty() && !mergeRest())) {
                return tally;
            }
        }
        mergeRest();
        return tally;
    }

    /** Returns false if a step has ended the merge. */
    private boolean mergeFullSteps(List<Address> group)
            throws WalletException, NodeException, InterruptedException, IOException {
        OutputScan scan = new OutputScan(node, group, _ -> {});
        while (scan.hasNext()) {
            Set<OutPoint> taken = reserved.get();
            for (WalletNode.Output output : scan.next()) {
                Coin coin = output.coin();
                if (CoinSearch.isSpendable(output, taken) && !results.containsKey(coin.outpoint()) && !enqueue(coin)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean enqueue(Coin coin) throws WalletException, NodeException, InterruptedException, IOException {
        Address to = target.orElse(coin.owner());
        List<Coin> coins = waiting.computeIfAbsent(to, _ -> new ArrayList<>());
        coins.add(coin);
        if (coins.size() < CoinSelection.MAX_INPUTS) {
            return true;
        }
        waiting.remove(to);
        return merge(coins, to);
    }

    /** Merges the results with each other and with the coins that filled no step, until each address has one coin. */
    private boolean mergeRest() throws WalletException, NodeException, InterruptedException, IOException {
        while (!results.isEmpty()) {
            Coin result = results.values().iterator().next();
            results.remove(result.outpoint());
            if (!enqueue(result)) {
                return false;
            }
        }
        for (Map.Entry<Address, List<Coin>> rest : waiting.entrySet()) {
            if (!merge(rest.getValue(), rest.getKey())) {
                return false;
            }
        }
        waiting.clear();
        results.clear();
        return true;
    }

    private boolean merge(List<Coin> listed, Address to)
            throws WalletException, NodeException, InterruptedException, IOException {
        if (!isWorthMerging(listed, to)) {
            return true;
        }
        if (patience.isPresent() && listed.size() > SMALL_STEP) {
            awaitSpace(patience.get());
        }
        List<Coin> coins = patience.isPresent() && pauses.hasShared() ? stillSpendable(listed) : listed;
        if (!isWorthMerging(coins, to)) {
            return true;
        }
        PaymentPlan.Draft draft =
                (patience.isPresent() ? planner.sweep(coins, to) : planner.cheapestSweep(coins, to))
                        .drafts()
                        .getFirst();
        Optional<Hash> txid = step.perform(draft, tally);
        if (txid.isPresent()) {
            OutPoint result = new OutPoint(txid.get(), 0);
            results.put(result, new Coin(result, draft.paid().getFirst().amount(), to));
            tally = new Tally(tally.transactions() + 1, tally.removed() + coins.size() - 1, tally.fee() + draft.fee());
        }
        return txid.isPresent();
    }

    private static boolean isWorthMerging(List<Coin> coins, Address to) {
        boolean isMerged = coins.size() == 1 && coins.getFirst().owner().equals(to);
        return !isMerged && CoinSelection.sum(coins) / FeeBySize.VALUE_DIVISOR >= Fees.MINIMUM;
    }

    /**
     * Leaves out the coins that another program has taken in any earlier pause. The wallet knows those of payments that
     * no node may have yet, and the node those of final ones, which the wallet has dropped.
     */
    private List<Coin> stillSpendable(List<Coin> coins) throws NodeException, InterruptedException {
        Set<OutPoint> taken = reserved.get();
        return OutputScan.find(node, coins.stream().collect(Collectors.toMap(Coin::outpoint, Coin::owner))).stream()
                .filter(output -> CoinSearch.isSpendable(output, taken))
                .map(WalletNode.Output::coin)
                .toList();
    }

    /**
     * Some dozen steps use up the space for low fees. Waiting saves the fee by size, and leaves room for other payers.
     */
    private void awaitSpace(Duration longest) throws WalletException, NodeException, InterruptedException, IOException {
        Instant deadline = pace.now().plus(staysCrowded ? Duration.ZERO : longest);
        boolean isCrowded = node.needsFeeBySize();
        // The block may fill again while another program has the wallet.
        while (isCrowded && pace.now().isBefore(deadline)) {
            pauses.during(() -> pollForSpace(deadline));
            isCrowded = node.needsFeeBySize();
        }
        staysCrowded = isCrowded;
    }

    private void pollForSpace(Instant deadline) throws NodeException, InterruptedException {
        do {
            progress.accept(
                    "waiting for space, because blocks are crowded; " + tally.removed() + " fewer coins so far");
            pace.sleep(POLL_INTERVAL);
        } while (node.needsFeeBySize() && pace.now().isBefore(deadline));
    }
}

package io.timecoin.node.rpc.methods;

import io.timecoin.api.WalletCalls;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.store.query.CoinCount;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Splits the coins of some addresses by whether they are spendable, without reading every coin: it starts from their
 * counts, and corrects those for the outputs that the mempool, a lock or a masternode concerns.
 */
final class Balances {
    /** Collateral first, then the oldest locks, because those may be frozen. */
    private static final Comparator<OwnedOutputs.Owned> HELD_ORDER =
            Comparator.comparing((OwnedOutputs.Owned output) -> output.masternode().isEmpty())
                    .thenComparingLong(output -> output.spend().map(OutputLock::lockedAt).orElse(0L))
                    .thenComparing(output -> output.utxo().outpoint());

    private final Map<String, OfAddress> byAddress = new LinkedHashMap<>();
    private final NavigableSet<OwnedOutputs.Owned> held = new TreeSet<>(HELD_ORDER);
    private boolean isHeldComplete = true;

    /** The number of some coins, and their value in units of 10^-8 TIME. */
    static final class Total {
        private long coins;
        private long units;

        private Total add(long moreCoins, long moreUnits) {
            coins += moreCoins;
            units = Math.addExact(units, moreUnits);
            return this;
        }

        long coins() {
            return coins;
        }

        long units() {
            return units;
        }
    }

    /**
     * @param locked includes collateral that a transaction is about to spend
     */
    record OfAddress(Total confirmed, Total spendable, Total collateral, Total locked) {

        OfAddress(CoinCount count) {
            this(
                    new Total().add(count.coins(), count.units()),
                    new Total().add(count.coins(), count.units()),
                    new Total(),
                    new Total());
        }
    }

    /** The counts and the outputs must be of one snapshot. */
    Balances(Map<String, CoinCount> counts, OwnedOutputs outputs) {
        counts.forEach((address, count) -> byAddress.put(address, new OfAddress(count)));
        outputs.possiblyHeld(counts.values().stream().mapToLong(CoinCount::coins).sum())
                .forEach(utxo -> {
                    of(utxo).spendable().add(-1, -utxo.value());
                    outputs.ifUnspent(utxo).ifPresent(this::add);
                });
        outputs.outsideBlocks().forEach(this::add);
    }

    private OfAddress of(Utxo utxo) {
        return Objects.requireNonNull(byAddress.get(LedgerView.owner(utxo)));
    }

    private void add(OwnedOutputs.Owned output) {
        OfAddress totals = of(output.utxo());
        if (output.isSpendable()) {
            totals.spendable().add(1, output.utxo().value());
            return;
        }
        (output.spend().isPresent() ? totals.locked() : totals.collateral()).add(1, output.utxo().value());
        held.add(output);
        if (held.size() > WalletCalls.MAX_HELD) {
            held.pollLast();
            isHeldComplete = false;
        }
    }

    /** Returns the totals in the order of the counts. */
    Map<String, OfAddress> byAddress() {
        return Collections.unmodifiableMap(byAddress);
    }

    /** Returns the first {@link WalletCalls#MAX_HELD} outputs that are not spendable. */
    List<OwnedOutputs.Owned> held() {
        return List.copyOf(held);
    }

    boolean isHeldComplete() {
        return isHeldComplete;
    }
}

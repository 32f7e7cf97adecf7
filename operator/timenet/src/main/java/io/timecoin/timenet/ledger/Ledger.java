package io.timecoin.timenet.ledger;

import io.timecoin.api.Results;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records what nodes told their clients, and finds the contradictions: two final spends of one coin, and two blocks at one
 * height. It has no clock and does no I/O. Thread-safe.
 */
public final class Ledger {
    /** Coins whose spends are remembered: an hour of payments, in about 10 MB. */
    static final int MAX_COINS = 20_000;

    /** Heights whose hashes are remembered. A hash covers all blocks below it, so older ones add nothing. */
    static final int MAX_HEIGHTS = 1_000;

    private record Told(Hash hash, String node) {}

    /** The spends that clients sent, oldest coin first. */
    private final SequencedMap<OutPoint, Set<Hash>> spends = new LinkedHashMap<>();

    private final Map<Hash, OutPoint> coins = new HashMap<>();

    /** For each coin, the spend that was first reported final, or found in a block. */
    private final Map<OutPoint, Told> winners = new HashMap<>();

    /** For each coin that a block spends, when that block's slot opened. */
    private final Map<OutPoint, Instant> slots = new HashMap<>();

    private final Set<Hash> unconfirmed = new LinkedHashSet<>();
    private final NavigableMap<Long, Told> chain = new TreeMap<>();
    private Instant headSlot = Instant.EPOCH;
    private long finalized;
    private Optional<String> violation = Optional.empty();

    /** Records a payment before it is sent. Reports about any other transaction are ignored. */
    public synchronized void sent(Hash txid, OutPoint coin) {
        spends.computeIfAbsent(coin, _ -> new HashSet<>()).add(txid);
        coins.put(txid, coin);
        while (spends.size() > MAX_COINS
                && Collections.disjoint(spends.firstEntry().getValue(), unconfirmed)) {
            Map.Entry<OutPoint, Set<Hash>> oldest = spends.pollFirstEntry();
            winners.remove(oldest.getKey());
            slots.remove(oldest.getKey());
            oldest.getValue().forEach(coins::remove);
        }
    }

    /** Records that a node reported a payment as final. */
    public synchronized void reportedFinal(String node, Hash txid) {
        OutPoint coin = coins.get(txid);
        if (coin == null) {
            return;
        }
        Told first = winners.putIfAbsent(coin, new Told(txid, node));
        if (first == null) {
            finalized++;
            unconfirmed.add(txid);
        } else if (!first.hash().equals(txid)) {
            violate(
                    "two spends of the coin %s were both reported final: %s by %s, then %s by %s"
                            .formatted(coin, first.hash(), first.node(), txid, node));
        }
    }

    /** Records a block of a node's chain, which also reports its payments as final. */
    public synchronized void reportedBlock(String node, Results.BlockSummary block) {
        if (block.height() > height()) {
            headSlot = block.time();
        }
        Told first = chain.putIfAbsent(block.height(), new Told(block.hash(), node));
        if (first != null && !first.hash().equals(block.hash())) {
            violate(
                    "the nodes have two chains: block %d is %s at %s, and %s at %s"
                            .formatted(
                                    block.height(),
                                    first.hash(),
                                    first.node(),
                                    block.hash(),
                                    node));
        }
        if (chain.size() > MAX_HEIGHTS) {
            chain.pollFirstEntry();
        }
        for (Hash txid : block.txids()) {
            reportedFinal(node, txid);
            unconfirmed.remove(txid);
            Optional.ofNullable(coins.get(txid)).ifPresent(coin -> slots.put(coin, block.time()));
        }
    }

    private void violate(String what) {
        violation = violation.or(() -> Optional.of(what));
    }

    /** Returns the first contradiction. No later report takes it back. */
    public synchronized Optional<String> violation() {
        return violation;
    }

    /** Returns the payments that were reported final and are in no block yet, oldest first. */
    public synchronized List<Hash> unconfirmed() {
        return List.copyOf(unconfirmed);
    }

    /** Returns the spend of a coin that was reported final. */
    public synchronized Optional<Hash> finalSpend(OutPoint coin) {
        return Optional.ofNullable(winners.get(coin)).map(Told::hash);
    }

    /** Whether a block spends the coin. */
    public synchronized boolean isSpentInBlock(OutPoint coin) {
        return finalSpend(coin).filter(txid -> !unconfirmed.contains(txid)).isPresent();
    }

    /** Whether a block spends the coin that nobody can have proposed by this time, because its slot opened later. */
    public synchronized boolean isSpentInSlotAfter(OutPoint coin, Instant time) {
        return slots.getOrDefault(coin, Instant.MIN).isAfter(time);
    }

    /** Counts all payments that were ever reported final. */
    public synchronized long finalized() {
        return finalized;
    }

    /** Returns the greatest height that any node reported; 0 before the first block. */
    public synchronized long height() {
        return chain.isEmpty() ? 0 : chain.lastKey();
    }

    /** Returns the time at which the slot of that height opened. */
    public synchronized Instant headSlot() {
        return headSlot;
    }
}

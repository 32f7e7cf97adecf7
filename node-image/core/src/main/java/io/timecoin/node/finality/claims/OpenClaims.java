package io.timecoin.node.finality.claims;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.store.BufferedStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The coins that this node has locked in the current voter set for payments that are not final, oldest first. */
final class OpenClaims {
    /** As many as a full mempool has payments. Of any further coins, only the age of the oldest is kept. */
    private static final int MAX_COINS = Capacity.DEFAULT.mempoolTransactions();

    private final BufferedStore store;
    private final SequencedMap<OutPoint, Instant> since = new LinkedHashMap<>();
    private Optional<Instant> oldestUnlisted = Optional.empty();

    OpenClaims(BufferedStore store) {
        this.store = store;
    }

    void add(OutPoint coin, Instant at) {
        if (since.size() < MAX_COINS) {
            since.putIfAbsent(coin, at);
        } else if (oldestUnlisted.filter(oldest -> oldest.isBefore(at)).isEmpty()) {
            oldestUnlisted = Optional.of(at);
        }
    }

    /** Restores the order of age, after coins have been added in another. */
    void sort() {
        since.entrySet().stream()
                .map(Map.Entry::copyOf)
                .sorted(Map.Entry.comparingByValue())
                .toList()
                .forEach(entry -> since.putLast(entry.getKey(), entry.getValue()));
    }

    void remove(OutPoint coin) {
        since.remove(coin);
    }

    /** Drops the oldest coins as far as blocks have spent them, which deletes their locks. */
    void dropSpent() {
        while (!since.isEmpty() && store.lock(since.firstEntry().getKey()).isEmpty()) {
            since.pollFirstEntry();
        }
    }

    void clear() {
        since.clear();
        oldestUnlisted = Optional.empty();
    }

    int size() {
        return since.size();
    }

    /** Returns when the oldest coin was locked. */
    Optional<Instant> oldest() {
        return Stream.concat(since.values().stream().limit(1), oldestUnlisted.stream()).min(Comparator.naturalOrder());
    }
}

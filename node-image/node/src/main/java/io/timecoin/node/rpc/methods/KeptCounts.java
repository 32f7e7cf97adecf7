package io.timecoin.node.rpc.methods;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.store.query.CoinCount;
import io.timecoin.node.store.query.LedgerIndex;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Keeps the coin counts of large owners in memory, so that a call continues where the last one ended. Only calls count:
 * nothing runs when no client waits. Thread-safe.
 */
final class KeptCounts {
    /** Fewer coins are counted again in about a millisecond. */
    static final int MIN_COINS = 100;

    /** About 400 bytes each. It holds all addresses of a few calls, so that even the largest call makes progress. */
    static final int MAX_OWNERS = 4_096;

    /**
     * How long a call counts. It is shorter than the server's response timeout, so that the client learns the progress.
     */
    static final Duration PATIENCE = Duration.ofSeconds(4);

    private final LongSupplier nanoTime;

    /** The least recently used first. Guarded by itself. */
    private final SequencedMap<String, Slot> slots = new LinkedHashMap<>();

    /** One call at a time advances a count, and the others then use its result. */
    private static final class Slot {
        private final ReentrantLock counting = new ReentrantLock();
        private volatile CoinCount count = CoinCount.NONE;
    }

    KeptCounts(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns a complete count for each address, in their order. Each is of a block that was the head during this call.
     *
     * @throws CallException with the progress, if that takes longer than {@link #PATIENCE}
     */
    Map<String, CoinCount> of(Set<String> addresses, LedgerIndex ledger) throws CallException, InterruptedException {
        long deadline = nanoTime.getAsLong() + PATIENCE.toNanos();
        Map<String, CoinCount> counts = new LinkedHashMap<>();
        boolean hasProgressed = false;
        for (String address : addresses) {
            Slot slot = take(address);
            try {
                // Only a count that is kept brings the next call further, so only that may end this
                // one.
                boolean isOverdue = hasProgressed && nanoTime.getAsLong() - deadline >= 0;
                boolean wasComplete = slot.count.isComplete();
                Optional<CoinCount> count = isOverdue ? Optional.empty() : advance(slot, address, ledger, deadline);
                if (count.isEmpty()) {
                    throw CallException.unfinished(
                            "counting the coins",
                            (100 * counts.size() + slot.count.percentDone()) / addresses.size(),
                            "call again to continue");
                }
                counts.put(address, count.get());
                hasProgressed |= !wasComplete && count.get().coins() >= MIN_COINS;
                letOthersRun();
            } finally {
                release(address, slot);
            }
        }
        return counts;
    }

    private Optional<CoinCount> advance(Slot slot, String address, LedgerIndex ledger, long deadline)
            throws InterruptedException {
        if (!slot.counting.tryLock(deadline - nanoTime.getAsLong(), TimeUnit.NANOSECONDS)) {
            return Optional.empty();
        }
        try {
            Optional<CoinCount> complete =
                    ledger.countCoins(
                            Bytes.utf8(address),
                            slot.count,
                            reached -> {
                                slot.count = reached;
                                letOthersRun();
                                return nanoTime.getAsLong() - deadline < 0;
                            });
            complete.ifPresent(count -> slot.count = count);
            return complete;
        } finally {
            slot.counting.unlock();
        }
    }

    /** Nothing preempts a virtual thread, so on one core a count would delay every other request, also the probes. */
    @SuppressWarnings("ThreadPriorityCheck")
    static void letOthersRun() {
        Thread.yield();
    }

    private Slot take(String address) {
        synchronized (slots) {
            Slot slot = slots.computeIfAbsent(address, _ -> new Slot());
            slots.putLast(address, slot);
            return slot;
        }
    }

    /** Calls about small owners displace no large one. */
    private void release(String address, Slot slot) {
        synchronized (slots) {
            if (slot.count.coins() >= MIN_COINS) {
                slots.putLast(address, slot);
                while (slots.size() > MAX_OWNERS) {
                    slots.pollFirstEntry();
                }
            } else if (!slot.counting.isLocked()) {
                slots.remove(address, slot);
            }
        }
    }
}

package io.timecoin.node.chain;

import java.time.Duration;
import java.time.Instant;

/**
 * Limits how far its voters' owner can run a chain ahead of the clock (early-blocks.md). Whatever compares a slot with
 * the clock must allow for this lead.
 */
public final class EarlySlots {
    /** One block proves a rollout's first wave, and one its last. Each more would lengthen the gap that follows. */
    private static final int LIMIT = 2;

    /** With a shorter block interval, a restart takes about as long as the wait for a block. */
    public static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);

    private EarlySlots() {}

    /** Returns how many blocks a chain with this block interval can have whose slots lie in the future. */
    public static int limit(Duration interval) {
        return interval.compareTo(SHORTEST_INTERVAL) < 0 ? 0 : LIMIT;
    }

    /** Returns how long before its slot a block can be decided. */
    public static Duration lead(Duration interval) {
        return interval.multipliedBy(limit(interval));
    }

    /** Whether a slot is near enough to be open now. */
    public static boolean allows(Duration interval, Instant slot, Instant now) {
        return !slot.isAfter(now.plus(lead(interval)));
    }
}

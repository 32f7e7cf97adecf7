package io.timecoin.node.finality.api;

import java.time.Duration;

/**
 * How long frozen coins wait for the block that frees them (finality.md, Frozen coins). Voters may use different
 * values: that costs rounds, never a fork.
 *
 * @param after the age at which a claim counts as frozen
 * @param interval the least time between two blocks that settle, because each one pauses payments
 */
public record SettleTimes(Duration after, Duration interval) {
    /** A payment has had its time in the mempool by then, and its coins are free within a day. */
    public static final SettleTimes DEFAULT = new SettleTimes(Duration.ofMinutes(10), Duration.ofHours(23));
}

package io.timecoin.console.chart;

import java.time.Instant;

/**
 * Holds the metrics of a network at one time.
 *
 * @param height the height of the newest block
 * @param missedSlots the chain's total missed slots
 * @param finalized finalized payments, as counted by one masternode since its start
 * @param pending payments in the mempool
 * @param memoryBytes the highest resident memory of a masternode
 * @param diskBytes the total data size of the responding masternodes
 * @param finalityCount payments from the masternodes' clients that were finalized since the masternodes started
 * @param finalitySeconds the total finality latency of those payments
 */
record Sample(
        Instant at,
        long height,
        long missedSlots,
        long finalized,
        long pending,
        long memoryBytes,
        long diskBytes,
        long finalityCount,
        double finalitySeconds) {}

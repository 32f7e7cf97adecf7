package io.timecoin.node.status;

/**
 * Heartbeat statistics for the members of one tier since this node started.
 *
 * @param uptime mean share of the time covered by a sufficiently witnessed heartbeat, from 0 to 1
 * @param witnesses mean number of witnesses of the latest heartbeat
 * @param belowUptime number of members below the tier's expected uptime
 */
public record TierActivity(
        String tier, int masternodes, int active, double uptime, double witnesses, int belowUptime) {}

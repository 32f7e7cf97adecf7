package io.timecoin.node.masternode;

import io.timecoin.node.chain.TxOutput;

/** The masternode tiers (protocol.md, Masternodes), declared in the order of their binary encoding. */
public enum MasternodeTier {
    FREE("Free", 0, 100, 85),
    BRONZE("Bronze", 1_000, 1_000, 90),
    SILVER("Silver", 10_000, 10_000, 95),
    GOLD("Gold", 100_000, 100_000, 98);

    private final String wireName;
    private final long collateralTime;
    private final long rewardWeight;
    private final int leastUptimePercent;

    MasternodeTier(String wireName, long collateralTime, long rewardWeight, int leastUptimePercent) {
        this.wireName = wireName;
        this.collateralTime = collateralTime;
        this.rewardWeight = rewardWeight;
        this.leastUptimePercent = leastUptimePercent;
    }

    /** The name in JSON, case sensitive. */
    public String wireName() {
        return wireName;
    }

    /** Collateral in whole TIME. */
    public long collateralTime() {
        return collateralTime;
    }

    /** Collateral in units of 10^-8 TIME. */
    public long collateral() {
        return collateralTime * TxOutput.UNITS_PER_TIME;
    }

    /** Weight in the split of a block's reward. It does not affect voting. */
    public long rewardWeight() {
        return rewardWeight;
    }

    /** The uptime expected of the tier. No consensus rule depends on it. */
    public int leastUptimePercent() {
        return leastUptimePercent;
    }

    /**
     * Returns the tier with this wire name.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static MasternodeTier fromWireName(String name) {
        for (MasternodeTier tier : values()) {
            if (tier.wireName.equals(name)) {
                return tier;
            }
        }
        throw new IllegalArgumentException("unknown tier \"" + name + "\": Free, Bronze, Silver or Gold");
    }
}

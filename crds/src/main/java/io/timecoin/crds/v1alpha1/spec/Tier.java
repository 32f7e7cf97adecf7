package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The masternode tiers, lowest first. Pools are upgraded in this order. */
public enum Tier {
    /** A full node, which follows and serves the chain and is never registered. */
    @JsonProperty("None")
    NONE,

    /** Without collateral; test networks only. */
    @JsonProperty("Free")
    FREE,

    /** 1,000 TIME of collateral. */
    @JsonProperty("Bronze")
    BRONZE,

    /** 10,000 TIME of collateral. */
    @JsonProperty("Silver")
    SILVER,

    /** 100,000 TIME of collateral. */
    @JsonProperty("Gold")
    GOLD
}

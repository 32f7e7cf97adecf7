package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Controls which masternodes may register after the genesis. */
public enum Admission {
    /** The genesis masternodes never change. */
    @JsonProperty("Closed")
    CLOSED,

    /** Anyone who locks the collateral of a tier above Free may register. */
    @JsonProperty("Collateral")
    COLLATERAL,

    /** Free masternodes may register too; Testnet only. */
    @JsonProperty("Free")
    FREE,

    /** Only masternodes that the voters' owners endorse vote and earn rewards. Needs rule set 3. */
    @JsonProperty("Endorsed")
    ENDORSED
}

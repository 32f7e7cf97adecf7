package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether unspent collateral backs a masternode. */
public enum CollateralState {
    /** Spending it would deregister the masternode. */
    @JsonProperty("Locked")
    LOCKED,
    /** The masternode has left, and the owner's wallet spends it like any coin. */
    @JsonProperty("Released")
    RELEASED
}

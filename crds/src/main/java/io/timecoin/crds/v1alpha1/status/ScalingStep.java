package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The current step of a masternode that is joining or leaving. */
public enum ScalingStep {
    /** It runs as a full node until it has caught up with the chain. */
    @JsonProperty("Syncing")
    SYNCING,

    /** It is being registered, which takes effect with a block. */
    @JsonProperty("Joining")
    JOINING,

    /** It is being deregistered, and remains a member until that takes effect with a block. */
    @JsonProperty("Leaving")
    LEAVING,

    /** It is deregistered and is being stopped. */
    @JsonProperty("Removing")
    REMOVING
}

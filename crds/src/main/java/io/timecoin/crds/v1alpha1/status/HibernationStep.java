package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The step that a hibernating or resuming network is in. */
public enum HibernationStep {
    /** The masternodes are stopping. */
    @JsonProperty("Stopping")
    STOPPING,

    /** All masternodes are stopped. */
    @JsonProperty("Asleep")
    ASLEEP,

    /** The masternodes are starting, and the chain is catching up to the current slot. */
    @JsonProperty("Waking")
    WAKING
}

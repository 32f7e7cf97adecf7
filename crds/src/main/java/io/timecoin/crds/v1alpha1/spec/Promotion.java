package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How a rollout continues after its canaries. */
public enum Promotion {
    /** When the soak time has passed. */
    @JsonProperty("Automatic")
    AUTOMATIC,

    /** When a user or a pipeline promotes it. */
    @JsonProperty("Manual")
    MANUAL
}

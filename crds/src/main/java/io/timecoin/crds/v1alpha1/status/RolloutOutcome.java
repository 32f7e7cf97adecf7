package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How a rollout ended. */
public enum RolloutOutcome {
    /** The whole network runs the new revision. */
    @JsonProperty("Complete")
    COMPLETE,

    /** It failed and was rolled back. */
    @JsonProperty("RolledBack")
    ROLLED_BACK,

    /** The spec changed before it was done. */
    @JsonProperty("Superseded")
    SUPERSEDED,

    /** It failed and was paused for manual action. */
    @JsonProperty("Paused")
    PAUSED,

    /** It failed and could not be rolled back. */
    @JsonProperty("Failed")
    FAILED
}

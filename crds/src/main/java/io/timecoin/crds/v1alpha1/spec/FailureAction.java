package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The action to take when a rollout fails. */
public enum FailureAction {
    /** The upgraded masternodes are rolled back to the stable revision. */
    @JsonProperty("Rollback")
    ROLLBACK,

    /** No more masternodes are replaced until the spec changes. */
    @JsonProperty("Pause")
    PAUSE
}

package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of one run of the user's check. */
public enum CheckJobStep {
    /** Its Job has not ended. */
    @JsonProperty("Running")
    RUNNING,

    /** It exited with 0. */
    @JsonProperty("Passed")
    PASSED,

    /** It exited with 1. */
    @JsonProperty("Failed")
    FAILED,

    /** It could not run, or ended in another way. The rollout holds, and the check runs again. */
    @JsonProperty("Inconclusive")
    INCONCLUSIVE,

    /** The platform runs no Jobs, or the change is a cure. */
    @JsonProperty("Skipped")
    SKIPPED
}

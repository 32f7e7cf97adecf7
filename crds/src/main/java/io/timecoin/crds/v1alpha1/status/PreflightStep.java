package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of a rollout's preflight. */
public enum PreflightStep {
    /** The new image is checking the settings. */
    @JsonProperty("Running")
    RUNNING,

    /** It accepts the settings of every changed pool. */
    @JsonProperty("Passed")
    PASSED,

    /** A check gave no verdict, and the rollout continued without it. */
    @JsonProperty("Skipped")
    SKIPPED,

    /** The image was not found, or refuses a setting. */
    @JsonProperty("Failed")
    FAILED
}

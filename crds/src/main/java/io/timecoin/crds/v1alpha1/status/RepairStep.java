package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The progress of a masternode's data repair. */
public enum RepairStep {
    /** The repair cannot start yet. */
    @JsonProperty("Waiting")
    WAITING,

    /** The repair is running. */
    @JsonProperty("Running")
    RUNNING,

    /** The repair succeeded. */
    @JsonProperty("Succeeded")
    SUCCEEDED,

    /** The repair failed. */
    @JsonProperty("Failed")
    FAILED
}

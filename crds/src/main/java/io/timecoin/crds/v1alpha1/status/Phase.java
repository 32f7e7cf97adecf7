package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The lifecycle phase of a network. */
public enum Phase {
    /** The spec is accepted, and nothing has been created yet. */
    @JsonProperty("Pending")
    PENDING,

    /** The masternodes are starting for the first time. */
    @JsonProperty("Bootstrapping")
    BOOTSTRAPPING,

    /** The network runs the desired revision, or the one that it was rolled back to. */
    @JsonProperty("Running")
    RUNNING,

    /** A change is being rolled out in waves. */
    @JsonProperty("RollingOut")
    ROLLING_OUT,

    /** A failed change is being rolled back. */
    @JsonProperty("RollingBack")
    ROLLING_BACK,

    /** The network needs manual action; see the conditions. */
    @JsonProperty("Degraded")
    DEGRADED,

    /** A rollout is paused by the spec or after a failure. */
    @JsonProperty("Paused")
    PAUSED,

    /** The masternodes are stopping because the spec requests hibernation. */
    @JsonProperty("Hibernating")
    HIBERNATING,

    /** All masternodes are stopped because the spec requests hibernation. */
    @JsonProperty("Hibernated")
    HIBERNATED,

    /** The network is resuming from hibernation, and the chain is catching up to the current slot. */
    @JsonProperty("Waking")
    WAKING,

    /** It is being deleted. */
    @JsonProperty("Deleting")
    DELETING
}

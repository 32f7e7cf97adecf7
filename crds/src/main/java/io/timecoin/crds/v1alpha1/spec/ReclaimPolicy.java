package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Controls whether volumes and keys are deleted with the network. */
public enum ReclaimPolicy {
    /** Volumes and keys are deleted. */
    @JsonProperty("Delete")
    DELETE,

    /** Volumes and keys are retained, and a new network with the same name adopts them. */
    @JsonProperty("Retain")
    RETAIN
}

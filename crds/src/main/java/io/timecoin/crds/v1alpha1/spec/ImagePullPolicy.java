package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The image pull policy, as in a Pod. */
public enum ImagePullPolicy {
    /** Pulls at every container start. */
    @JsonProperty("Always")
    ALWAYS,

    /** Pulls only if the host does not have the image. */
    @JsonProperty("IfNotPresent")
    IF_NOT_PRESENT,

    /** Never pulls; the image must already be on the host. */
    @JsonProperty("Never")
    NEVER
}

package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Selects how many masternodes a wave restarts. */
public enum RolloutStrategy {
    /** As many as quorum, the reserve and maxUnavailable allow. */
    @JsonProperty("Parallel")
    PARALLEL,

    /** One at a time. */
    @JsonProperty("OneByOne")
    ONE_BY_ONE,

    /** All at once, which halts the chain meanwhile. */
    @JsonProperty("AllAtOnce")
    ALL_AT_ONCE
}

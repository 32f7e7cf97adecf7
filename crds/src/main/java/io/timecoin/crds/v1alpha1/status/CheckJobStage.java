package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The point of a rollout at which the user's check runs. */
public enum CheckJobStage {
    /** The first wave has passed its gates and its soak. */
    @JsonProperty("FirstWave")
    FIRST_WAVE,

    /** The whole network has passed the final gate. */
    @JsonProperty("Final")
    FINAL
}

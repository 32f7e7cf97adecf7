package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Selects when a rollout requires new blocks. */
public enum BlockGateTiming {
    /** After every wave if the block interval is at most one minute, otherwise after the last wave. */
    @JsonProperty("Auto")
    AUTO,

    /** After every wave. */
    @JsonProperty("EveryWave")
    EVERY_WAVE,

    /** After the last wave. */
    @JsonProperty("Final")
    FINAL
}

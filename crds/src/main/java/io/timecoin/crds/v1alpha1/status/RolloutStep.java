package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The current step of a rollout. */
public enum RolloutStep {
    /** Masternodes are being upgraded in waves. */
    @JsonProperty("Upgrading")
    UPGRADING,

    /** All masternodes are upgraded, and the gates are checking the whole network. */
    @JsonProperty("FinalGate")
    FINAL_GATE,

    /** Upgraded masternodes are being rolled back to the stable revision. */
    @JsonProperty("RollingBack")
    ROLLING_BACK,

    /** All masternodes are rolled back, and the gates are checking the whole network. */
    @JsonProperty("FinalGateOfRollback")
    FINAL_GATE_OF_ROLLBACK,

    /** It failed and waits for a change of the spec. */
    @JsonProperty("Paused")
    PAUSED,

    /** It completed successfully. */
    @JsonProperty("Complete")
    COMPLETE,

    /** It failed and was rolled back. */
    @JsonProperty("RolledBack")
    ROLLED_BACK,

    /** It failed and could not be rolled back. */
    @JsonProperty("Failed")
    FAILED
}

package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of a masternode that responds to status requests. */
public enum MemberState {
    /** The masternode is ready. */
    @JsonProperty("Ready")
    READY,

    /** It is asking its peers for missing blocks, or downloading them. */
    @JsonProperty("Syncing")
    SYNCING,

    /** It has stopped signing, for example because it does not support the active rule set. */
    @JsonProperty("Halted")
    HALTED,

    /** It has the newest block of a chain that has lost its quorum. */
    @JsonProperty("ChainHalted")
    CHAIN_HALTED,

    /** It has caught up and is not ready for another reason. */
    @JsonProperty("NotReady")
    NOT_READY
}

package io.timecoin.node.consensus;

/** The step of a node within a height, in the order in which a round proceeds. */
public enum ConsensusStep {
    /** The slot is not open. */
    IDLE("Idle"),
    /** Waits for a proposal. */
    PROPOSE("Propose"),
    /** Has prevoted. */
    PREVOTE("Prevote"),
    /** Has precommitted. */
    PRECOMMIT("Precommit"),
    /** The height is decided. */
    COMMIT("Commit");

    private final String displayName;

    ConsensusStep(String displayName) {
        this.displayName = displayName;
    }

    /** Returns the name shown in the node's status. */
    public String displayName() {
        return displayName;
    }
}

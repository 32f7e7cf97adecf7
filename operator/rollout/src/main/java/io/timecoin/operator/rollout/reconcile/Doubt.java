package io.timecoin.operator.rollout.reconcile;

/** Why a live voter is not proven. */
public enum Doubt {
    /** It has stopped signing, or its running process has let several blocks pass without a signature. */
    SILENT("signs no blocks"),
    /** It says that it approves no payments, or is not seen to. */
    APPROVES_NOTHING("approves no payments"),
    /** Its running process has not signed yet, which the next block may change. */
    UNSIGNED("has signed no block since its start"),
    /** It has missed several blocks, and requested ones will soon show whether it is silent. */
    LATE("has signed none of the last blocks"),

    /** It has yet to pass the gates on the change. */
    UNGATED("has not passed the gates");

    private final String description;

    Doubt(String description) {
        this.description = description;
    }

    /** Returns the words for messages, which follow the voter's name. */
    public String description() {
        return description;
    }
}

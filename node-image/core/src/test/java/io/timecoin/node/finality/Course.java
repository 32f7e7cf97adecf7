package io.timecoin.node.finality;

/** The membership changes in a run, in addition to lost messages and crashes. */
enum Course {
    /** The voter set never changes. */
    STEADY,
    /** Masternodes join and leave, one per block. */
    CHANGING,
    /**
     * The set grows from four to seven and back repeatedly. Leavers stop permanently, and the others lose their stores.
     */
    REPLACED;

    /** Returns the number of nodes that start outside the voter set. */
    int spare() {
        return switch (this) {
            case STEADY -> 0;
            case CHANGING -> 2;
            case REPLACED -> 6;
        };
    }
}

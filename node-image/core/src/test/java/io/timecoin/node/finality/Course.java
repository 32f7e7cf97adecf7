package io.timecoin.node.finality;

/** The membership changes in a run, in addition to lost messages and crashes. */
enum Course {
    /** Nothing. */
    STEADY,
    /** They join and leave, one a block. */
    CHANGING,
    /** From four to seven and back until nobody is left to join; who has left stops for good, who stays loses its store. */
    REPLACED;

    /** Nodes that are no masternodes at first. */
    int spare() {
        return switch (this) {
            case STEADY -> 0;
            case CHANGING -> 2;
            case REPLACED -> 6;
        };
    }
}

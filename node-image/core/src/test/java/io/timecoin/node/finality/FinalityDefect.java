package io.timecoin.node.finality;

/** The defects that can be planted in honest masternodes, and that the simulation must find (node-image/FAULTS.md). */
enum FinalityDefect {
    NONE(Course.STEADY, 0),
    /** A masternode approves every transaction, even if it has locked an input for another. */
    APPROVES_TWICE(Course.STEADY, 0),
    /** A masternode loses its locks when it restarts. */
    LOCKS_NOT_PERSISTED(Course.STEADY, 0),
    /** A masternode votes for blocks with uncertified spends. */
    UNCERTIFIED_SPENDS(Course.STEADY, 0),
    /** A new voter set approves without a lock handover. */
    LOCKS_NOT_TAKEN_OVER(Course.CHANGING, 7),
    /** A single voter's claim to have completed the handover is believed. */
    ONE_WITNESS(Course.CHANGING, 0),
    /** A masternode that lost its store waits for a quorum of the previous set, although some of it has left. */
    LEFT_AWAITED(Course.REPLACED, 19),
    /** Blocks carry transactions that only an earlier set has certified. */
    OLD_CERTIFICATES(Course.CHANGING, 1);

    private final Course course;
    private final int seedHint;

    FinalityDefect(Course course, int seedHint) {
        this.course = course;
        this.seedHint = seedHint;
    }

    /** Returns the membership changes that expose the defect. */
    Course course() {
        return course;
    }

    /** Returns the seed to try first. */
    int seedHint() {
        return seedHint;
    }
}

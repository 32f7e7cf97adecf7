package io.timecoin.node.finality;

/** The defects that can be planted in honest masternodes, and that the simulation must find (node-image/FAULTS.md). */
enum FinalityDefect {
    NONE(Course.STEADY),
    /** A masternode approves whatever comes, also for an output that it has locked. */
    APPROVES_TWICE(Course.STEADY),
    /** A masternode that restarts has forgotten its locks. */
    LOCKS_NOT_PERSISTED(Course.STEADY),
    /** A masternode votes for blocks with spends that nobody has certified. */
    UNCERTIFIED_SPENDS(Course.STEADY),
    /** A new set of masternodes approves without knowing what the one before has locked. */
    LOCKS_NOT_TAKEN_OVER(Course.CHANGING),
    /** Whoever says that it has taken the locks over is believed, also when it is alone. */
    ONE_WITNESS(Course.CHANGING),
    /** Who has lost its store waits for a quorum of the set before, although some of it have left for good. */
    LEFT_AWAITED(Course.REPLACED),
    /** Blocks carry what only a set before has certified. */
    OLD_CERTIFICATES(Course.CHANGING);

    private final Course course;

    FinalityDefect(Course course) {
        this.course = course;
    }

    /** What masternodes go through where it does harm. */
    Course course() {
        return course;
    }
}

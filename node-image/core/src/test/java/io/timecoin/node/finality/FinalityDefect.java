package io.timecoin.node.finality;

import io.timecoin.node.chain.RuleSet;
import java.util.List;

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
    OLD_CERTIFICATES(Course.CHANGING, 1),
    /** A masternode votes for a closing block that lacks a payment which it has approved. */
    DEBTS_IGNORED(Course.CHANGING, 1),
    /** A masternode goes on approving after its vote for a closing block. */
    NO_PAUSE(Course.CHANGING, 0);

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

    /** Returns the rule sets under which it is a defect. Rule set 1 stands for all that hand their locks over. */
    List<RuleSet> rules() {
        return switch (this) {
            case NONE, APPROVES_TWICE, LOCKS_NOT_PERSISTED, UNCERTIFIED_SPENDS ->
                    List.of(RuleSet.NEWEST, RuleSet.FIRST);
            case LOCKS_NOT_TAKEN_OVER, ONE_WITNESS, LEFT_AWAITED, OLD_CERTIFICATES -> List.of(RuleSet.FIRST);
            case DEBTS_IGNORED, NO_PAUSE -> List.of(RuleSet.NEWEST);
        };
    }

    /** Returns the seed to try first. */
    int seedHint() {
        return seedHint;
    }
}

package io.timecoin.node.finality.approval;

/** What a voter signs for one payment in a batch. */
public enum Votes {
    NONE,
    CLAIM,
    APPROVAL,
    BOTH;

    boolean claims() {
        return this == CLAIM || this == BOTH;
    }

    boolean approves() {
        return this == APPROVAL || this == BOTH;
    }
}

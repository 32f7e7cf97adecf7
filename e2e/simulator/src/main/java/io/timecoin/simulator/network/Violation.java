package io.timecoin.simulator.network;

/** Ends a run in which an invariant was broken or an expected event did not happen in time. */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    public Violation(String sentence) {
        super(sentence);
    }
}

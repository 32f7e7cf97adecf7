package io.timecoin.tools.simulation;

/** Ends a run in which an invariant was broken or an expected event did not happen in time. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    Violation(String sentence) {
        super(sentence);
    }
}

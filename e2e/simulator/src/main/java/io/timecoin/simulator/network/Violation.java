package io.timecoin.simulator.network;

/** Ends a run in which an invariant was broken or an expected event did not happen in time. */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    public Violation(String sentence) {
        super(sentence);
    }

    public Violation(String sentence, Violation cause) {
        super(sentence, cause);
    }

    /** Throws unless the rule holds. The sentence is formatted only then, because checks run for every signature. */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a dependency
    public static void require(boolean holds, String format, Object... arguments) {
        if (!holds) {
            throw new Violation(format.formatted(arguments));
        }
    }
}

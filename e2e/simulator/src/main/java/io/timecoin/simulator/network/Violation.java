package io.timecoin.simulator.network;

import io.timecoin.node.certificate.commit.Verification;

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

    /** Returns what an honest node's message holds, and throws if it is refused. */
    public static <T> T parsed(Verification<T> reading) {
        return switch (reading) {
            case Verification.Ok<T>(T value) -> value;
            case Verification.Refused<T>(_, String sentence) -> throw new Violation(sentence);
        };
    }
}

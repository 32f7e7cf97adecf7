package io.timecoin.node.simulation;

/** Ends a simulated run in which an invariant does not hold. */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    public Violation(String message) {
        super(message);
    }

    public static void require(boolean holds, String message) {
        if (!holds) {
            throw new Violation(message);
        }
    }
}

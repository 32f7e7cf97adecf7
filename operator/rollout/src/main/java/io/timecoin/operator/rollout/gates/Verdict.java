package io.timecoin.operator.rollout.gates;

import java.util.List;

/** The result of evaluating one gate. */
public sealed interface Verdict {

    /** The gate passes. */
    record Pass() implements Verdict {}

    /**
     * The gate fails.
     *
     * @param message the masternode, and the measured and expected values
     * @param permanent whether the failure is permanent
     * @param foreign whether the container does not appear to run a masternode
     * @param masternodes the names of the masternodes at fault, if known
     */
    record Fail(String message, boolean permanent, boolean foreign, List<String> masternodes) implements Verdict {
        Fail(String message, boolean permanent, boolean foreign) {
            this(message, permanent, foreign, List.of());
        }
    }

    /**
     * The result cannot be determined.
     *
     * @param message the masternode and the cause
     * @param foreign whether the container does not appear to run a masternode
     * @param masternodes the names of the masternodes that could not be checked, if known
     */
    record Unknown(String message, boolean foreign, List<String> masternodes) implements Verdict {
        Unknown(String message, boolean foreign) {
            this(message, foreign, List.of());
        }
    }

    /**
     * The gate waits for other owners' masternodes; the checked ones are not at fault.
     *
     * @param message a description of what is missing
     */
    record Blocked(String message) implements Verdict {}

    /** Returns the names of the masternodes that keep the gate from passing; empty if it blames none. */
    default List<String> masternodes() {
        return List.of();
    }

    /** Attributes a failure or an unknown result to these masternodes. */
    default Verdict about(String... names) {
        return switch (this) {
            case Pass(), Blocked _ -> this;
            case Fail fail -> new Fail(fail.message(), fail.permanent(), fail.foreign(), List.of(names));
            case Unknown unknown -> new Unknown(unknown.message(), unknown.foreign(), List.of(names));
        };
    }

    static Verdict pass() {
        return new Pass();
    }

    /** Returns a failure that waiting may resolve. */
    static Verdict fail(String message) {
        return new Fail(message, false, false);
    }

    /** Returns a failure that waiting cannot resolve. */
    static Verdict failPermanently(String message) {
        return new Fail(message, true, false);
    }

    static Verdict unknown(String message) {
        return new Unknown(message, false);
    }
}

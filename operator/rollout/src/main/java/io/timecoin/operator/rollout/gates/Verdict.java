package io.timecoin.operator.rollout.gates;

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
     */
    record Fail(String message, boolean permanent, boolean foreign) implements Verdict {}

    /**
     * The result cannot be determined.
     *
     * @param message the masternode and the cause
     * @param foreign whether the container does not appear to run a masternode
     */
    record Unknown(String message, boolean foreign) implements Verdict {}

    /**
     * The gate waits for other owners' masternodes; the checked ones are not at fault.
     *
     * @param message a description of what is missing
     */
    record Blocked(String message) implements Verdict {}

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

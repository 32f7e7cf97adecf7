package io.timecoin.node.finality.api;

/**
 * The highest fee that a node takes from its own client. Whatever the outputs leave of the inputs is the fee, so a
 * forgotten change output would cost nearly the whole coin. The limit is no rule of validity, and peers ignore it.
 */
public enum FeeLimit {
    /**
     * The greater of 1 % of the inputs and 0.1 TIME per 1,000 bytes: ten times what any rule set demands, and a hundred
     * times the fee by size.
     */
    DEFAULT,
    /** Any fee, for a client that has chosen its own limit. */
    NONE;

    private static final long INPUTS_DIVISOR = 100;
    private static final long UNITS_PER_BYTE = 10_000;

    /** Returns the highest fee for a transaction of this size and sum of inputs, in units of 10^-8 TIME. */
    public long highest(long inputs, long bytes) {
        return switch (this) {
            case DEFAULT -> Math.max(inputs / INPUTS_DIVISOR, bytes * UNITS_PER_BYTE);
            case NONE -> Long.MAX_VALUE;
        };
    }
}

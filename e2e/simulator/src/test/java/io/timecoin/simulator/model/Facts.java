package io.timecoin.simulator.model;

/**
 * What quorums have signed, whether or not anybody has seen it. The faulty voter is taken to have signed everything.
 *
 * @param claimed for each voter set, the payments with a quorum of claims
 * @param approved for each voter set, the payments with a certificate
 * @param promised the payments with a certificate that the design promises to honour
 * @param due those among them whose set a closing block has ended
 */
record Facts(int claimed, int approved, int promised, int due) {
    static final Facts NONE = new Facts(0, 0, 0, 0);

    /** The bits of {@link #pack}. */
    static final int BITS = 36;

    private static final int PER_SET_BITS = 15;
    private static final int ONE_SET = (1 << Payments.BITS) - 1;

    /** Moves payments to the place of a voter set, in a value that has a place for each. */
    static int inSet(int set, int payments) {
        return payments << (Payments.BITS * set);
    }

    /** The places of all sets below this one. */
    static int below(int set) {
        return inSet(set, 1) - 1;
    }

    int claimedIn(int set) {
        return (claimed >> (Payments.BITS * set)) & ONE_SET;
    }

    int approvedIn(int set) {
        return (approved >> (Payments.BITS * set)) & ONE_SET;
    }

    long pack() {
        long perSet = ((long) claimed << PER_SET_BITS) | approved;
        return (perSet << (2 * Payments.BITS)) | ((long) promised << Payments.BITS) | due;
    }

    static Facts unpack(long bits) {
        long perSet = (bits & ((1L << BITS) - 1)) >> (2 * Payments.BITS);
        return new Facts(
                (int) (perSet >> PER_SET_BITS),
                (int) perSet & ((1 << PER_SET_BITS) - 1),
                (int) (bits >> Payments.BITS) & ONE_SET,
                (int) bits & ONE_SET);
    }
}

package io.timecoin.operator.rollout.network;

/**
 * Computes the quorum and the fault tolerance of a voter set (consensus.md: q = ⌈2n/3⌉).
 *
 * @param members n, at least 1
 */
public record Quorum(int members) {
    public Quorum {
        if (members < 1) {
            throw new IllegalArgumentException("a chain has at least one member: " + members);
        }
    }

    /** Returns q, the number of live voters that a block needs. */
    public int votes() {
        return (2 * members + 2) / 3;
    }

    /** Returns n − q, the number of voters that may be down without halting the chain. */
    public int faultTolerance() {
        return members - votes();
    }

    /** Returns the part of the fault tolerance that is due to an owner of this many voters; at least one. */
    public int shareOf(int own) {
        return Math.max(1, faultTolerance() * own / members);
    }

    /** Returns how many own voters must stay up; none if the other owners' voters are a quorum. */
    public int minAvailable(int own) {
        return Math.max(0, own - faultTolerance());
    }
}

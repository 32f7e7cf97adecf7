package io.timecoin.node.masternode;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.PublicKey;
import java.util.Locale;

/**
 * A membership change that a leader proposes in its block. Voters accept or reject it based on their own observations
 * (membership.md, Seats).
 *
 * @param key of the affected masternode
 */
public record Motion(Kind kind, PublicKey key) {
    /** Maximum number of voters. All voters exchange votes, so the cost of a block is quadratic in this. */
    public static final int MAX_SEATS = 100;

    /** The fewest seats that tolerate a faulty voter. Unseating stops here, as a partition mimics inactivity. */
    public static final int TOLERANT_SEATS = 4;

    /** The effect of a motion. */
    public enum Kind {
        /** A standby becomes a voter. */
        SEAT,
        /** A silent voter becomes a standby. */
        UNSEAT,
        /** A voter that asked to leave is deregistered. */
        DEPART,
        /** An absent standby is deregistered; under rule set 2, an absent voter. */
        ABSENT;

        /** The keyword in the coinbase script. */
        public String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether a block may carry this motion. Each voter decides separately whether it is justified. */
    public boolean isAdmissible(Membership membership, RuleSet inForce, AdmissionRule admission) {
        if (admission == AdmissionRule.CLOSED || !inForce.removesAbsent()) {
            return false;
        }
        MemberSet voters = membership.set();
        if (!inForce.hasSeats()) {
            return kind == Kind.ABSENT && voters.contains(key) && voters.size() > Membership.LEAST;
        }
        boolean departs = membership.departing().contains(key);
        return switch (kind) {
            case SEAT -> membership.standby(key).isPresent() && voters.size() < MAX_SEATS;
            case UNSEAT -> voters.contains(key) && !departs && keepsFourSeats(voters);
            case DEPART -> departs && voters.size() > Membership.LEAST;
            case ABSENT -> membership.standby(key).isPresent();
        };
    }

    private static boolean keepsFourSeats(MemberSet voters) {
        return voters.size() > TOLERANT_SEATS;
    }
}

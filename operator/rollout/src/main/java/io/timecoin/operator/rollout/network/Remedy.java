package io.timecoin.operator.rollout.network;

import java.util.List;
import java.util.Set;

/**
 * What the owner must do so that a quorum of voters counts again (disaster-recovery.md). The status and {@code timenet
 * recover} share this decision, so the command that the one names is a command that the other accepts.
 */
public sealed interface Remedy {
    /** A quorum counts, or will without help. */
    record None() implements Remedy {}

    /**
     * A recovery with every voter that runs.
     *
     * @param lost the voters that it deregisters, as {@code --lost} names them
     * @param risksData whether so few survivors have a whole store that it needs {@code --accept-data-loss}
     * @param isAvoidable whether the return of the lost voters would make it needless
     */
    record Recover(List<String> lost, boolean risksData, boolean isAvoidable) implements Remedy {
        public Recover {
            lost = List.copyOf(lost);
        }
    }

    /**
     * The owner vouches that the disks of these voters are current.
     *
     * @param otherwise the recovery that is left, besides a rewind, if they are not
     */
    record Vouch(List<String> unverified, Recover otherwise) implements Remedy {
        public Vouch {
            unverified = List.copyOf(unverified);
        }
    }

    /** No voter that runs has a block, so the chain continues only from a voter that returns, or from a backup. */
    record Restore() implements Remedy {}

    /** A voter with a seat, by the name that {@code --lost} would give it. */
    record Seat(String name, VoterState state) {}

    /**
     * Decides the remedy.
     *
     * @param seats all voters of the chain
     * @param height the highest block that any running node has
     */
    static Remedy of(List<Seat> seats, long height) {
        if (heals(seats)) {
            return new None();
        }
        if (height == 0 || seats.stream().allMatch(seat -> seat.state() == VoterState.GONE)) {
            return new Restore();
        }
        Recover recovery = recovery(seats);
        List<Seat> vouched = madeWhole(seats, VoterState.UNVERIFIED);
        return heals(vouched) || !recovery(vouched).equals(recovery)
                ? new Vouch(names(seats, VoterState.UNVERIFIED), recovery)
                : recovery;
    }

    private static Recover recovery(List<Seat> seats) {
        return new Recover(
                names(seats, VoterState.GONE),
                names(seats, VoterState.WHOLE).size() <= new Quorum(seats.size()).faultTolerance(),
                heals(madeWhole(seats, VoterState.GONE)));
    }

    /**
     * Blocks need a quorum that signs. They end every wait but that for a closing block, which needs one that counts.
     */
    private static boolean heals(List<Seat> seats) {
        int quorum = new Quorum(seats.size()).votes();
        return count(seats, VoterState.WHOLE, VoterState.SIGNS_ONLY, VoterState.MUTE) >= quorum
                && count(seats, VoterState.WHOLE, VoterState.SIGNS_ONLY, VoterState.ABSTAINS) >= quorum;
    }

    private static long count(List<Seat> seats, VoterState... states) {
        return seats.stream().map(Seat::state).filter(Set.of(states)::contains).count();
    }

    private static List<String> names(List<Seat> seats, VoterState state) {
        return seats.stream().filter(seat -> seat.state() == state).map(Seat::name).toList();
    }

    private static List<Seat> madeWhole(List<Seat> seats, VoterState state) {
        return seats.stream()
                .map(seat -> seat.state() == state ? new Seat(seat.name(), VoterState.WHOLE) : seat)
                .toList();
    }
}

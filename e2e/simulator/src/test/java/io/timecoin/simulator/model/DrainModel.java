package io.timecoin.simulator.model;

import java.util.List;
import java.util.Optional;

/**
 * Counts the blocks until a set closes while clients submit all that the voters accept. The unit is a quarter of a
 * block. When voters begin to want the motion, up to two blocks of payments are final, and they owe up to three in all.
 * Leaders are honest. Claims take no room, so any number of payments may wait for their first approval.
 *
 * <p>It makes two assumptions about time. A voter's count lacks no more than {@link Payer} says. And an interval is
 * long enough for a payment that was approved before one block to be final by the next, if voters approve.
 */
record DrainModel(Payer payer, Weakness weakness) implements Model<DrainModel.Load> {
    static final String TOO_LATE = "the set does not close in time";

    private static final int BLOCK = 4;
    private static final int BACKLOG_LIMIT = 2 * BLOCK;
    private static final int IN_TRANSIT = 1;

    /** The mempool's limit. */
    private static final int MOST_PENDING = 6 * BLOCK;

    private static final List<Room> ROOMS = List.of(Room.values());
    private static final Load NOT_WANTED = new Load(0, 0, Room.UNUSED, -1);

    enum Payer {
        /** The voters are first to approve nearly the same payments. */
        ORDINARY(IN_TRANSIT, 3),
        /** Whenever there is room, it makes each voter fill that with other payments. */
        OVERFILLING(2 * BLOCK, 6);

        /** What others have approved, and a voter has not seen yet. */
        final int unseen;

        /** The number of the block that closes the set at the latest. */
        final int closesBy;

        Payer(int unseen, int closesBy) {
            this.unseen = unseen;
            this.closesBy = closesBy;
        }
    }

    enum Weakness {
        NONE,
        /** Also what happens if the voter that wants {@code settle} does not ask the others. */
        NO_DRAINING,
        DRAINS_TO_A_WHOLE_BLOCK,
        COUNTS_ONLY_FINAL_PAYMENTS,
        DOES_NOT_FOLLOW_OTHER_APPROVALS,
        ONLY_ROUND_0_MAY_CLOSE,
        A_FAILED_ROUND_HALVES_THE_BLOCK,
        REFILLS_AFTER_AN_OVERFLOW
    }

    /** What has become of the drain's room since the last block. */
    enum Room {
        UNUSED,
        USED,
        SHUT
    }

    /**
     * @param approved payments that some voter owes, and that are not final
     * @param blocks how many ordinary blocks have come since the voters wanted the motion
     */
    record Load(int approved, int finals, Room room, int blocks) {
        int debts() {
            return approved + finals;
        }
    }

    @Override
    public Load initial() {
        return NOT_WANTED;
    }

    @Override
    public void steps(Load load, Steps<Load> steps) {
        if (load.equals(NOT_WANTED)) {
            wantMotion(steps);
            return;
        }
        if (mayBeFirst(load)) {
            steps.add("approve first", new Load(load.approved() + 1, load.finals(), Room.USED, load.blocks()));
        }
        if (load.approved() > 0 && follows(load)) {
            steps.add("certify", new Load(load.approved() - 1, load.finals() + 1, load.room(), load.blocks()));
        }
        if (!closes(load)) {
            steps.add("block", afterOrdinaryBlock(load));
        }
    }

    private static void wantMotion(Steps<Load> steps) {
        for (int finals = 0; finals <= BACKLOG_LIMIT; finals++) {
            for (int approved = 0; approved <= BLOCK + 1 && approved + finals <= BACKLOG_LIMIT + BLOCK; approved++) {
                steps.add("want the motion", new Load(approved, finals, Room.UNUSED, 0));
            }
        }
    }

    private int drainLimit() {
        return weakness == Weakness.DRAINS_TO_A_WHOLE_BLOCK ? BLOCK : BLOCK * 3 / 4;
    }

    private boolean mayBeFirst(Load load) {
        int counted = weakness == Weakness.COUNTS_ONLY_FINAL_PAYMENTS ? load.finals() : load.debts();
        boolean hasRoom =
                switch (load.room()) {
                    case UNUSED -> counted - IN_TRANSIT < drainLimit();
                    case USED -> counted - payer.unseen < drainLimit();
                    case SHUT -> false;
                };
        return load.debts() < MOST_PENDING
                && load.finals() <= BACKLOG_LIMIT
                && (hasRoom || weakness == Weakness.NO_DRAINING);
    }

    private boolean follows(Load load) {
        return weakness == Weakness.DOES_NOT_FOLLOW_OTHER_APPROVALS
                ? load.debts() < drainLimit()
                : load.finals() <= BACKLOG_LIMIT;
    }

    /** Round 0 fails if a payment is approved after the proposal. By round 1 the voters have paused. */
    private boolean closes(Load load) {
        if (!mayBeFirst(load)) {
            return load.debts() <= BLOCK;
        }
        return switch (weakness) {
            case ONLY_ROUND_0_MAY_CLOSE -> false;
            case A_FAILED_ROUND_HALVES_THE_BLOCK -> load.debts() <= BLOCK / 2;
            default -> load.debts() <= BLOCK;
        };
    }

    private Load afterOrdinaryBlock(Load load) {
        boolean shuts =
                load.room() != Room.UNUSED && load.debts() > BLOCK && weakness != Weakness.REFILLS_AFTER_AN_OVERFLOW;
        Room room = shuts ? Room.SHUT : Room.UNUSED;
        Load left = new Load(load.approved(), Math.max(0, load.finals() - BLOCK), room, load.blocks() + 1);
        return follows(left) ? new Load(0, left.debts(), room, left.blocks()) : left;
    }

    @Override
    public Optional<String> violation(Load load) {
        return load.blocks() >= payer.closesBy ? Optional.of(TOO_LATE) : Optional.empty();
    }

    @Override
    public long[] pack(Load load) {
        return new long[] {load.approved(), load.finals(), ROOMS.indexOf(load.room()), load.blocks()};
    }

    @Override
    public Load unpack(long[] words) {
        return new Load((int) words[0], (int) words[1], ROOMS.get((int) words[2]), (int) words[3]);
    }
}

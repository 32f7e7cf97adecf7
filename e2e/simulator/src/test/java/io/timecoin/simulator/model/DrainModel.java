package io.timecoin.simulator.model;

import java.util.Optional;

/**
 * Counts the blocks until a set closes while clients submit all that the voters accept. The unit is a quarter of a
 * block. When voters begin to want the motion, up to two blocks of payments are final, and up to three are pending in
 * all. Leaders are honest.
 *
 * <p>It makes two assumptions about time. A voter's count lacks at most one unit that is still on its way. And an
 * interval is long enough for a payment that was claimed before one block to be final by the next, if voters approve.
 */
record DrainModel(Weakness weakness) implements Model<DrainModel.Load> {
    static final String TOO_LATE = "the third block does not close the set";

    private static final int BLOCK = 4;
    private static final int BACKLOG_LIMIT = 2 * BLOCK;
    private static final int IN_TRANSIT = 1;
    private static final int CLOSES_BY = 3;

    /** The mempool's limit. */
    private static final int MOST_PENDING = 6 * BLOCK;

    private static final Load NOT_WANTED = new Load(0, 0, 0, -1);

    enum Weakness {
        NONE,
        /** Also what happens if the voter that wants {@code settle} does not ask the others. */
        NO_DRAINING,
        DRAINS_TO_A_WHOLE_BLOCK,
        COUNTS_ONLY_FINAL_PAYMENTS,
        DRAINING_STOPS_APPROVALS,
        ONLY_ROUND_0_MAY_CLOSE,
        A_FAILED_ROUND_HALVES_THE_BLOCK
    }

    /**
     * @param claimed payments that no voter has approved yet
     * @param approved payments that some voter owes, and that are not final
     * @param blocks how many ordinary blocks have come since the voters wanted the motion
     */
    record Load(int claimed, int approved, int finals, int blocks) {}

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
        if (claims(load)) {
            steps.add("claim", new Load(load.claimed() + 1, load.approved(), load.finals(), load.blocks()));
        }
        if (load.claimed() > 0 && approves(load)) {
            steps.add("approve", new Load(load.claimed() - 1, load.approved() + 1, load.finals(), load.blocks()));
        }
        if (load.approved() > 0 && approves(load)) {
            steps.add("certify", new Load(load.claimed(), load.approved() - 1, load.finals() + 1, load.blocks()));
        }
        if (!closes(load)) {
            steps.add("block", afterOrdinaryBlock(load));
        }
    }

    private static void wantMotion(Steps<Load> steps) {
        for (int finals = 0; finals <= BACKLOG_LIMIT; finals++) {
            for (int approved = 0; approved <= BLOCK + 1 && approved + finals <= CLOSES_BY * BLOCK; approved++) {
                steps.add("want the motion", new Load(0, approved, finals, 0));
            }
        }
    }

    private int drainLimit() {
        return weakness == Weakness.DRAINS_TO_A_WHOLE_BLOCK ? BLOCK : BLOCK * 3 / 4;
    }

    private boolean claims(Load load) {
        int pending = load.claimed() + load.approved() + load.finals();
        return pending < MOST_PENDING
                && switch (weakness) {
                    case NO_DRAINING -> load.finals() <= BACKLOG_LIMIT;
                    case COUNTS_ONLY_FINAL_PAYMENTS -> load.finals() < drainLimit();
                    default -> pending - IN_TRANSIT < drainLimit();
                };
    }

    private boolean approves(Load load) {
        return weakness == Weakness.DRAINING_STOPS_APPROVALS
                ? load.approved() + load.finals() < drainLimit()
                : load.finals() <= BACKLOG_LIMIT;
    }

    /** Round 0 fails if a payment is approved after the proposal. By round 1 the voters have paused. */
    private boolean closes(Load load) {
        int content = load.claimed() + load.approved() + load.finals();
        if (load.claimed() == 0) {
            return content <= BLOCK;
        }
        return switch (weakness) {
            case ONLY_ROUND_0_MAY_CLOSE -> false;
            case A_FAILED_ROUND_HALVES_THE_BLOCK -> content <= BLOCK / 2;
            default -> content <= BLOCK;
        };
    }

    private Load afterOrdinaryBlock(Load load) {
        Load left = new Load(load.claimed(), load.approved(), Math.max(0, load.finals() - BLOCK), load.blocks() + 1);
        return approves(left) ? new Load(0, 0, left.claimed() + left.approved() + left.finals(), left.blocks()) : left;
    }

    @Override
    public Optional<String> violation(Load load) {
        return load.blocks() >= CLOSES_BY ? Optional.of(TOO_LATE) : Optional.empty();
    }

    @Override
    public long[] pack(Load load) {
        return new long[] {load.claimed(), load.approved(), load.finals(), load.blocks()};
    }

    @Override
    public Load unpack(long[] words) {
        return new Load((int) words[0], (int) words[1], (int) words[2], (int) words[3]);
    }
}

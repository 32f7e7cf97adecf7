package io.timecoin.simulator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A state of the {@link LockModel}.
 *
 * @param chain the decided blocks; each voter has a prefix of them
 * @param voters the honest ones
 * @param blocks how many blocks consensus has decided, on any branch
 * @param mishaps how many of the scenario's mishaps have happened
 */
record World(Chain chain, List<Voter> voters, Facts facts, int blocks, int mishaps) {
    /** The chain as this voter knows it. */
    Chain seenBy(Voter voter) {
        return chain.upTo(voter.get(Voter.Field.HEAD));
    }

    /** How many honest voters make a quorum with the faulty one. A recovery may leave only two voters, or one. */
    int honestQuorum() {
        return Math.min(2, voters.size());
    }

    /** How many honest voters have all of these bits. */
    int count(Voter.Field field, int bits) {
        int count = 0;
        for (Voter voter : voters) {
            count += voter.has(field, bits) ? 1 : 0;
        }
        return count;
    }

    World with(int index, Voter voter) {
        List<Voter> changed = new ArrayList<>(voters);
        changed.set(index, voter);
        return with(changed);
    }

    World with(List<Voter> others) {
        return new World(chain, others, facts, blocks, mishaps);
    }

    World withEach(UnaryOperator<Voter> change) {
        List<Voter> changed = new ArrayList<>(voters);
        changed.replaceAll(change);
        return with(changed);
    }

    World with(Facts other) {
        return new World(chain, voters, other, blocks, mishaps);
    }

    World on(Chain other) {
        return new World(other, voters, facts, blocks, mishaps).withEach(Voter::withoutRounds);
    }

    World afterBlock(Chain longer) {
        return new World(chain, voters, facts, blocks + 1, mishaps).on(longer);
    }

    World afterMishap() {
        return new World(chain, voters, facts, blocks, mishaps + 1);
    }
}

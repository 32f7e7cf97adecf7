package io.timecoin.simulator.model;

import static io.timecoin.simulator.model.Voter.Field.LOCKS_SET;
import static io.timecoin.simulator.model.Voter.Field.SEAT;
import static io.timecoin.simulator.model.Voter.Field.SIGNED_APPROVALS;
import static io.timecoin.simulator.model.Voter.Field.SIGNED_CLAIMS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Claims, approvals and closing blocks, with three honest voters and a faulty one. The faulty voter is taken to have
 * signed everything, so it has no state. Honest voters may lag by any number of blocks.
 */
final class LockModel implements Model<World> {
    static final String CONFLICT = "two certificates conflict";
    static final String OVERTURNED = "a certificate is overturned";

    /** Which violations to look for. A flaw may cause both kinds, and the search ends at the first. */
    enum Checks {
        SAFETY,
        SAFETY_AND_LIVENESS
    }

    private static final int COUNTER_BITS = 3;
    private static final int COUNTER = (1 << COUNTER_BITS) - 1;

    private final Bounds bounds;
    private final Flaw flaw;
    private final Checks checks;
    private final Chain genesis = Chain.genesis();
    private final PaymentSteps payments;
    private final BlockSteps blocks;
    private final MishapSteps mishaps;
    private final Liveness liveness;

    LockModel(Bounds bounds, Flaw flaw, Checks checks) {
        VoterRules rules = new VoterRules(bounds, flaw);
        this.bounds = bounds;
        this.flaw = flaw;
        this.checks = checks;
        this.payments = new PaymentSteps(bounds, flaw, rules);
        this.blocks = new BlockSteps(bounds, flaw, rules);
        this.mishaps = new MishapSteps(bounds, flaw);
        this.liveness = new Liveness(bounds, flaw, rules);
    }

    @Override
    public World initial() {
        List<Integer> seats =
                bounds.replacesVoter()
                        ? List.of(Voter.STAYS, Voter.STAYS, Voter.LEAVES, Voter.JOINS)
                        : List.of(Voter.STAYS, Voter.STAYS, Voter.STAYS);
        return new World(genesis, seats.stream().map(seat -> Voter.NEW.with(SEAT, seat)).toList(), Facts.NONE, 0, 0);
    }

    @Override
    public void steps(World world, Steps<World> steps) {
        List<Voter> voters = world.voters();
        for (int index = 0; index < voters.size(); index++) {
            if (index == 0 || voters.get(index).compareTo(voters.get(index - 1)) != 0) {
                payments.add(world, index, steps);
                blocks.add(world, index, steps);
            }
        }
        blocks.addDecisions(world, steps);
        mishaps.add(world, steps);
    }

    @Override
    public Optional<String> violation(World world) {
        int promised = world.facts().promised();
        int inChain = world.chain().payments();
        if (bounds.payments().conflict(promised, promised)) {
            return Optional.of(CONFLICT);
        }
        if (bounds.payments().conflict(promised, inChain) || !Payments.contains(inChain, world.facts().due())) {
            return Optional.of(OVERTURNED);
        }
        return checks == Checks.SAFETY ? Optional.empty() : liveness.violation(world);
    }

    /**
     * Merges equivalent states in two ways. The voters are sorted, because they have no names. And signatures are left
     * out once they can change nothing: a quorum is complete, or all voters have left the set.
     */
    @Override
    public long[] pack(World world) {
        int oldestSet = Integer.MAX_VALUE;
        for (Voter voter : world.voters()) {
            oldestSet = Math.min(oldestSet, voter.get(LOCKS_SET));
        }
        int ended = world.mishaps() < bounds.mishaps().size() ? 0 : Facts.below(oldestSet);
        Facts facts = world.facts();
        int spentApprovals = flaw == Flaw.APPROVALS_NAME_NO_SET ? 0 : facts.approved() | ended;
        Voter[] voters = world.voters().toArray(Voter[]::new);
        for (int index = 0; index < voters.length; index++) {
            voters[index] =
                    voters[index].minus(SIGNED_CLAIMS, facts.claimed() | ended).minus(SIGNED_APPROVALS, spentApprovals);
        }
        Arrays.sort(voters);

        long header = world.chain().number();
        for (int counter : new int[] {world.blocks(), world.mishaps(), voters.length}) {
            header = (header << COUNTER_BITS) | counter;
        }
        Facts open = new Facts(facts.claimed() & ~ended, facts.approved() & ~ended, facts.promised(), facts.due());
        long[] words = new long[1 + 2 * (bounds.replacesVoter() ? 4 : 3)];
        words[0] = (header << Facts.BITS) | open.pack();
        for (int index = 0; index < voters.length; index++) {
            words[1 + 2 * index] = voters[index].disk();
            words[2 + 2 * index] = voters[index].sent();
        }
        return words;
    }

    @Override
    public World unpack(long[] words) {
        int header = (int) (words[0] >>> Facts.BITS);
        List<Voter> voters = new ArrayList<>();
        for (int index = 0; index < (header & COUNTER); index++) {
            voters.add(new Voter(words[1 + 2 * index], words[2 + 2 * index]));
        }
        return new World(
                genesis.numbered(header >> (3 * COUNTER_BITS)),
                voters,
                Facts.unpack(words[0]),
                (header >> (2 * COUNTER_BITS)) & COUNTER,
                (header >> COUNTER_BITS) & COUNTER);
    }
}

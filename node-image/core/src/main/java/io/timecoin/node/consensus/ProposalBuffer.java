package io.timecoin.node.consensus;

import io.timecoin.node.accounts.Footprint;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.evidence.Evidence;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Holds the first proposal of each round near the current one. Proposals further ahead are dropped and arrive again
 * with their leader's next resend, which bounds the memory that a faulty leader's blocks can take.
 */
final class ProposalBuffer {
    /** Future rounds for which a proposal is kept. */
    static final int ROUNDS_AHEAD = 4;

    /** Past rounds kept: a lagging node requests the block of the previous round. */
    static final int ROUNDS_BEHIND = 1;

    /** Beyond the next round, only blocks of at most this much heap are kept, so that at most three are large. */
    static final long DISTANT_BLOCK_BYTES = 1L << 20;

    private final NavigableMap<Integer, Verified<Proposal>> proposals = new TreeMap<>();
    private final TreeSet<Integer> convicted = new TreeSet<>();
    private int current;

    /** Adds a proposal and returns whether it is now, or already was, the proposal of its round. */
    boolean add(Verified<Proposal> proposal) {
        int round = proposal.message().round();
        if (round < current - ROUNDS_BEHIND || round > (long) current + ROUNDS_AHEAD) {
            return false;
        }
        if (round > current + 1L && Footprint.of(proposal.message().block()) > DISTANT_BLOCK_BYTES) {
            return false;
        }
        proposals.putIfAbsent(round, proposal);
        return contradicted(proposal).isEmpty();
    }

    /** Returns evidence the first time that a proposal conflicts with the stored one of its round. */
    Optional<Evidence> evidence(Verified<Proposal> proposal) {
        return contradicted(proposal)
                .filter(first -> convicted.add(first.message().round()))
                .map(first -> Evidence.TwoProposals.of(first.message(), proposal.message()));
    }

    /** Returns the stored proposal of the round if it conflicts. Different justifications alone are not a conflict. */
    private Optional<Verified<Proposal>> contradicted(Verified<Proposal> proposal) {
        Proposal second = proposal.message();
        return Optional.ofNullable(proposals.get(second.round()))
                .filter(first ->
                        !first.message().block().hash().equals(second.block().hash())
                                || !first.message().validRound().equals(second.validRound()));
    }

    Optional<Proposal> of(int round) {
        return Optional.ofNullable(proposals.get(round)).map(Verified::message);
    }

    Stream<Proposal> all() {
        return proposals.values().stream().map(Verified::message);
    }

    /** Moves to this round and drops older proposals. */
    void enter(int round) {
        current = round;
        proposals.headMap(round - ROUNDS_BEHIND).clear();
        convicted.headSet(round - ROUNDS_BEHIND).clear();
    }
}

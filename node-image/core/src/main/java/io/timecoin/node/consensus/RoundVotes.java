package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tallies the votes of one round. A voter's first vote in each phase counts; a conflicting one is evidence.
 *
 * <p>A conflicting prevote also counts for a block that an honest voter has prevoted. It may be part of a quorum that
 * another node has locked on, and this node must be able to see the same quorum.
 */
final class RoundVotes {
    private static final SortedMap<PublicKey, Vote> NO_VOTES = Collections.emptySortedMap();

    private final Tally prevotes = new Tally();
    private final Tally precommits = new Tally();

    /**
     * The votes of one phase.
     *
     * @param byChoice the same votes indexed by target, because every vote triggers a quorum check
     */
    private record Tally(
            SortedMap<PublicKey, Verified<Vote>> votes,
            Map<VoteTarget, SortedMap<PublicKey, Vote>> byChoice,
            SortedSet<PublicKey> convicted) {
        Tally() {
            this(new TreeMap<>(), new LinkedHashMap<>(), new TreeSet<>());
        }

        void add(Verified<Vote> verified) {
            votes.put(verified.message().voter(), verified);
            index(verified.message());
        }

        void index(Vote vote) {
            byChoice.computeIfAbsent(vote.choice(), _ -> new TreeMap<>()).putIfAbsent(vote.voter(), vote);
        }

        void remove(PublicKey voter) {
            votes.remove(voter);
            byChoice.values().forEach(same -> same.remove(voter));
            byChoice.values().removeIf(Map::isEmpty);
        }
    }

    /**
     * Counts the vote. Returns evidence the first time that a voter contradicts its earlier vote.
     *
     * @param honestWitness the number of voters of which one is honest
     */
    Optional<Evidence> add(Verified<Vote> vote, int honestWitness) {
        Tally tally = of(vote.message().phase());
        PublicKey voter = vote.message().voter();
        Verified<Vote> first = tally.votes.get(voter);
        if (first == null) {
            tally.add(vote);
            return Optional.empty();
        }
        VoteTarget choice = vote.message().choice();
        if (vote.message().phase() == VoteStep.PREVOTE
                && choice.block().isPresent()
                && count(VoteStep.PREVOTE, choice) >= honestWitness) {
            tally.index(vote.message());
        }
        boolean contradicts = !first.message().choice().equals(choice);
        return contradicts && tally.convicted.add(voter)
                ? Optional.of(new Evidence.TwoVotes(first.message(), vote.message()))
                : Optional.empty();
    }

    void remove(PublicKey voter) {
        prevotes.remove(voter);
        precommits.remove(voter);
    }

    boolean hasVoteOf(PublicKey voter) {
        return prevotes.votes.containsKey(voter) || precommits.votes.containsKey(voter);
    }

    boolean isEmpty() {
        return prevotes.votes.isEmpty() && precommits.votes.isEmpty();
    }

    /** Returns one vote of each voter that has voted in this round. */
    SortedMap<PublicKey, Vote> voters() {
        SortedMap<PublicKey, Vote> voters = new TreeMap<>();
        prevotes.votes.forEach((voter, vote) -> voters.put(voter, vote.message()));
        precommits.votes.forEach((voter, vote) -> voters.put(voter, vote.message()));
        return voters;
    }

    int count(VoteStep phase) {
        return of(phase).votes.size();
    }

    List<Vote> all(VoteStep phase) {
        return of(phase).votes.values().stream().map(Verified::message).toList();
    }

    List<Vote> all(VoteStep phase, VoteTarget choice) {
        return List.copyOf(of(phase).byChoice.getOrDefault(choice, NO_VOTES).values());
    }

    int count(VoteStep phase, VoteTarget choice) {
        return of(phase).byChoice.getOrDefault(choice, NO_VOTES).size();
    }

    /** Returns the target with a quorum of votes. Two quorums share an honest voter, so there is at most one. */
    Optional<VoteTarget> agreed(VoteStep phase, int quorum) {
        if (count(phase) < quorum) {
            return Optional.empty();
        }
        return of(phase).byChoice.keySet().stream().filter(choice -> count(phase, choice) >= quorum).findFirst();
    }

    private Tally of(VoteStep phase) {
        return switch (phase) {
            case PREVOTE -> prevotes;
            case PRECOMMIT -> precommits;
        };
    }
}

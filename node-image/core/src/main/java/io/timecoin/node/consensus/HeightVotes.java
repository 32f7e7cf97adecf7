package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the votes of a height by round.
 *
 * <p>A faulty voter could vote in any number of future rounds. Only each voter's two highest future rounds are kept,
 * since an honest voter resends no more than that. Old rounds are dropped.
 */
final class HeightVotes {
    /** Future rounds kept per voter: as many as an honest voter resends. */
    static final int FUTURE_ROUNDS = 2;

    /**
     * Past rounds whose votes may still decide, or show a leader a lock: 13,000 votes with 100 voters. A voter that
     * decided in an older round sends its certificate, and one that is locked since then proposes its block when it
     * leads.
     */
    static final int PAST_ROUNDS = 64;

    private final NavigableMap<Integer, RoundVotes> rounds = new TreeMap<>();
    private final int honestWitness;
    private int current;

    /**
     * @param honestWitness the number of voters of which one is honest
     */
    HeightVotes(int honestWitness) {
        this.honestWitness = honestWitness;
    }

    /** Counts a vote, unless its round is too old. Returns evidence if the vote is an equivocation. */
    Optional<Evidence> add(Verified<Vote> vote) {
        int round = vote.message().round();
        if (round < current - PAST_ROUNDS) {
            return Optional.empty();
        }
        Optional<Evidence> evidence = rounds.computeIfAbsent(round, r -> new RoundVotes()).add(vote, honestWitness);
        if (round > current) {
            trimFutureRounds(vote.message().voter());
        }
        return evidence;
    }

    private void trimFutureRounds(PublicKey voter) {
        List<RoundVotes> later =
                rounds.tailMap(current, false).values().stream().filter(votes -> votes.hasVoteOf(voter)).toList();
        later.subList(0, Math.max(0, later.size() - FUTURE_ROUNDS)).forEach(votes -> votes.remove(voter));
        rounds.values().removeIf(RoundVotes::isEmpty);
    }

    /** Moves to this round and drops the rounds that are too old. */
    void enter(int round) {
        current = round;
        rounds.headMap(round - PAST_ROUNDS).clear();
    }

    /** Returns the votes of a round, or an empty tally. */
    RoundVotes of(int round) {
        return rounds.getOrDefault(round, new RoundVotes());
    }

    /** Returns the highest future round such that this many voters have voted in it or later. */
    OptionalInt laterRoundOf(int members) {
        return rounds.tailMap(current, false).descendingMap().keySet().stream()
                .mapToInt(round -> round)
                .filter(round -> votersSince(round).size() >= members)
                .findFirst();
    }

    /** Returns one vote of each voter that has voted in this round or later. */
    SortedMap<PublicKey, Vote> votersSince(int round) {
        SortedMap<PublicKey, Vote> voters = new TreeMap<>();
        rounds.tailMap(round, true).values().forEach(votes -> voters.putAll(votes.voters()));
        return voters;
    }

    /** Returns a quorum of precommits for a block in any round (line 49). */
    Optional<List<Vote>> commit(int quorum) {
        return firstQuorumForBlock(rounds.values(), VoteStep.PRECOMMIT, quorum);
    }

    /** Returns the latest quorum of prevotes for a block, from round {@code since} to the one before the current. */
    Optional<List<Vote>> lastPrevoteQuorum(int since, int quorum) {
        return since >= current
                ? Optional.empty()
                : firstQuorumForBlock(
                        rounds.subMap(since, true, current, false).descendingMap().values(), VoteStep.PREVOTE, quorum);
    }

    private static Optional<List<Vote>> firstQuorumForBlock(Collection<RoundVotes> rounds, VoteStep phase, int quorum) {
        return rounds.stream()
                .flatMap(votes ->
                        votes
                                .agreed(phase, quorum)
                                .filter(choice -> choice.block().isPresent())
                                .map(choice -> votes.all(phase, choice))
                                .stream())
                .findFirst();
    }
}

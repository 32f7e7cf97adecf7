package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.ConsensusVerifier;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusTimeout.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader of round 0 is faulty: it prevotes the block for some nodes and nil for others. */
class WithheldPrevotesTest extends OneHeight {
    @Test
    void aLockedNodeResendsTheQuorumToVotersThatHaveNotPrecommittedTheBlock() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.of(block), second);
        prevote(node, 1, Optional.of(block), leader);
        precommit(node, 1, Optional.of(block), second);

        List<ConsensusEffect> effects = timeout(node, 0, Kind.RESEND);

        assertThat(sentTo(third, effects)).contains(TestNetwork.prevote(context, 1, Optional.of(block), leader));
        assertThat(sentTo(leader, effects)).isNotEmpty();
        assertThat(sentTo(second, effects)).isEmpty();
    }

    @Test
    void aConflictingPrevoteCompletesAQuorum() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.empty(), leader);
        prevote(node, 1, Optional.of(block), second);

        List<ConsensusEffect> effects = prevote(node, 1, Optional.of(block), leader);

        assertThat(votes(effects)).containsExactly(TestNetwork.precommit(context, 1, Optional.of(block), fourth));
        assertThat(evidence(effects)).hasSize(1);
    }

    @Test
    void aConflictingPrevoteIsNotKeptWithoutAnHonestWitness() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.empty(), leader);
        prevote(node, 1, Optional.of(block), leader);

        assertThat(votes(prevote(node, 1, Optional.of(block), second))).isEmpty();
    }

    @Test
    void aConflictingPrecommitCompletesNoQuorum() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.of(block), second);
        prevote(node, 1, Optional.of(block), third);
        precommit(node, 1, Optional.empty(), leader);
        precommit(node, 1, Optional.of(block), second);

        precommit(node, 1, Optional.of(block), leader);

        assertThat(node.certificate()).isEmpty();
    }

    @Test
    void aConflictingPrevoteForNilCompletesNoQuorum() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.of(block), leader);
        prevote(node, 1, Optional.empty(), second);
        prevote(node, 1, Optional.empty(), third);

        assertThat(votes(prevote(node, 1, Optional.empty(), leader))).isEmpty();
    }

    @Test
    void aNodeLockedInAnEarlierRoundSendsTheWholeQuorumToTheNextLeaderAlone() {
        HeightConsensus node = lockedInRoundZero(fourth);
        assertThat(sentTo(second, timeout(node, 0, Kind.RESEND))).isEmpty();
        nextRoundOnNil(node, 0);

        List<ConsensusEffect> effects = timeout(node, 0, Kind.RESEND);

        assertThat(sentTo(third, effects))
                .hasSize(3)
                .contains(TestNetwork.prevote(context, 0, Optional.of(block), fourth));
        assertThat(List.of(leader, second, fourth)).allMatch(voter -> sentTo(voter, effects).isEmpty());
    }

    @Test
    void aNextLeaderThatIsLockedTooGetsNoPrevotes() {
        HeightConsensus node = lockedInRoundZero(fourth);
        precommit(node, 0, Optional.of(block), third);
        skipTo(node, 1);

        assertThat(sentTo(third, timeout(node, 0, Kind.RESEND))).isEmpty();
    }

    @ParameterizedTest(name = "in round {0}")
    @ValueSource(ints = {1, HeightVotes.PAST_ROUNDS})
    void theNextLeaderFetchesAndProposesTheBlockOfAnEarlierQuorum(int round) {
        HeightConsensus node = opened(network.leader(context, round + 1));
        prevote(node, 0, Optional.empty(), leader);
        skipTo(node, round);

        assertThat(quorumFor(node, 0, block))
                .contains(new ConsensusEffect.RequestBlock(block.hash(), keys(network.signers)));
        assertThat(fetch(node, block)).isEmpty();
        Proposal proposal = proposals(nextRoundOnNil(node, round)).getFirst();

        assertThat(proposal.block()).isEqualTo(block);
        assertThat(proposal.validRound()).hasValue(0);
        assertThat(new ConsensusVerifier(context, network.signatures).verify(proposal))
                .isInstanceOf(Verification.Ok.class);
    }

    @Test
    void anEarlierQuorumLocksNothing() {
        HeightConsensus node = opened(third);
        skipTo(node, 1);
        quorumFor(node, 0, block);
        fetch(node, block);

        List<ConsensusEffect> effects = propose(node, 1, other);

        assertThat(votes(effects)).containsExactly(TestNetwork.prevote(context, 1, Optional.of(other), third));
        assertThat(persisted(effects).locked()).isEmpty();
    }

    @ParameterizedTest(name = "the quorum of round 1 comes {0}")
    @ValueSource(strings = {"first", "last"})
    void theLatestEarlierQuorumIsProposed(String order) {
        HeightConsensus node = opened(fourth);
        skipTo(node, 2);
        for (int round : order.equals("first") ? List.of(1, 0) : List.of(0, 1)) {
            quorumFor(node, round, round == 0 ? block : other);
            fetch(node, round == 0 ? block : other);
        }

        assertThat(proposals(nextRoundOnNil(node, 2))).extracting(Proposal::block).containsExactly(other);
    }

    @Test
    void theValidBlockStaysUntilThatOfALaterQuorumHasArrived() {
        HeightConsensus node = lockedInRoundZero(fourth);
        skipTo(node, 2);
        quorumFor(node, 1, other);

        assertThat(proposals(nextRoundOnNil(node, 2))).extracting(Proposal::block).containsExactly(block);
    }

    @Test
    void anInvalidBlockOfAnEarlierQuorumIsNotProposed() {
        HeightConsensus node = opened(third);
        skipTo(node, 1);
        Block invalid = TestNetwork.invalidBlock(context, "x");
        quorumFor(node, 0, invalid);
        fetch(node, invalid);

        assertThat(nextRoundOnNil(node, 1)).contains(new ConsensusEffect.BuildBlock(2));
    }

    @Test
    void aNodeThatDoesNotLeadNextFetchesNothingForAnEarlierQuorum() {
        HeightConsensus node = opened(fourth);
        skipTo(node, 1);

        assertThat(quorumFor(node, 0, block)).doesNotHaveAnyElementsOfTypes(ConsensusEffect.RequestBlock.class);
    }

    private void skipTo(HeightConsensus node, int round) {
        prevote(node, round, Optional.empty(), leader);
        prevote(node, round, Optional.empty(), second);
    }

    /** Delivers three prevotes, the faulty voter's last, and returns the effects of that one. */
    private List<ConsensusEffect> quorumFor(HeightConsensus node, int round, Block prevoted) {
        prevote(node, round, Optional.of(prevoted), second);
        prevote(node, round, Optional.of(prevoted), fourth);
        return prevote(node, round, Optional.of(prevoted), leader);
    }

    private static List<ConsensusEffect> fetch(HeightConsensus node, Block fetched) {
        node.step(new ConsensusEvent.BlockFetched(fetched));
        return checked(node, fetched);
    }

    /** Returns a node that has prevoted the block in round 1. */
    private HeightConsensus inRoundOne() {
        HeightConsensus node = opened(fourth);
        nextRoundOnNil(node, 0);
        propose(node, 1, block);
        return node;
    }
}

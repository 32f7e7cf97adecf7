package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.ConsensusVerifier;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusTimeout.Kind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each round rule in isolation. Line numbers refer to Algorithm 1 of arXiv 1807.04938. */
class HeightRoundsTest extends OneHeight {
    @Test
    void theLeaderBuildsABlockAndPersistsItsProposalBeforeItSendsIt() { // lines 14 to 19
        HeightConsensus node = node(leader);

        assertThat(open(node)).contains(new ConsensusEffect.BuildBlock(0));
        List<ConsensusEffect> effects = node.step(new ConsensusEvent.BlockBuilt(block));

        assertThat(effects.getFirst()).isInstanceOf(ConsensusEffect.Persist.class);
        assertThat(proposals(effects)).singleElement().extracting(Proposal::block).isEqualTo(block);
        assertThat(effects).contains(new ConsensusEffect.CheckBlock(block));
    }

    @Test
    void aValidProposalIsPrevoted() { // line 22
        HeightConsensus node = opened(fourth);

        assertThat(votes(propose(node, 0, block)))
                .containsExactly(TestNetwork.prevote(context, 0, Optional.of(block), fourth));
    }

    @Test
    void anInvalidProposalIsAnsweredWithNil() { // line 26
        HeightConsensus node = opened(fourth);
        Block invalid = TestNetwork.invalidBlock(context, "x");

        assertThat(votes(propose(node, 0, invalid)))
                .containsExactly(TestNetwork.prevote(context, 0, Optional.empty(), fourth));
    }

    @Test
    void withoutAProposalTheTimeoutPrevotesNil() { // line 57
        HeightConsensus node = opened(fourth);

        assertThat(votes(timeout(node, 0, Kind.PROPOSE)))
                .containsExactly(TestNetwork.prevote(context, 0, Optional.empty(), fourth));
        assertThat(timeout(node, 0, Kind.PROPOSE)).isEmpty();
    }

    @Test
    void aQuorumOfPrevotesForAValidBlockIsPrecommittedWithTheStateAfterIt() { // line 36
        HeightConsensus node = opened(fourth);
        propose(node, 0, block);
        prevote(node, 0, Optional.of(block), leader);

        assertThat(votes(prevote(node, 0, Optional.of(block), second)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.of(block), fourth));
    }

    @Test
    void aQuorumOfNilPrevotesIsPrecommittedAsNil() { // line 44
        HeightConsensus node = opened(fourth);
        timeout(node, 0, Kind.PROPOSE);
        prevote(node, 0, Optional.empty(), leader);

        assertThat(votes(prevote(node, 0, Optional.empty(), second)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.empty(), fourth));
    }

    @Test
    void prevotesThatDoNotAgreeArmATimeoutThatPrecommitsNil() { // lines 34 and 61
        HeightConsensus node = opened(fourth);
        propose(node, 0, block);
        prevote(node, 0, Optional.of(block), leader);

        assertThat(armed(prevote(node, 0, Optional.empty(), second))).containsExactly(Kind.PREVOTE);
        assertThat(votes(timeout(node, 0, Kind.PREVOTE)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.empty(), fourth));
    }

    @Test
    void precommitsThatDoNotAgreeArmATimeoutThatStartsTheNextRound() { // lines 47 and 65
        HeightConsensus node = opened(fourth);
        precommit(node, 0, Optional.of(block), leader);
        precommit(node, 0, Optional.empty(), second);

        assertThat(armed(precommit(node, 0, Optional.empty(), third))).containsExactly(Kind.PRECOMMIT);
        timeout(node, 0, Kind.PRECOMMIT);

        assertThat(node.view().round()).isEqualTo(1);
    }

    @Test
    void aQuorumOfNilPrecommitsStartsTheNextRoundAtOnce() {
        HeightConsensus node = opened(fourth);
        precommit(node, 0, Optional.empty(), leader);
        precommit(node, 0, Optional.empty(), second);

        assertThat(armed(precommit(node, 0, Optional.empty(), third))).contains(Kind.PROPOSE);
        assertThat(node.view().round()).isEqualTo(1);
    }

    @Test
    void asManyVotersInALaterRoundAsHoldOneHonestPullANodeThere() { // line 55
        HeightConsensus node = opened(fourth);

        prevote(node, 5, Optional.empty(), leader);
        assertThat(node.view().round()).isZero();
        prevote(node, 3, Optional.empty(), second);

        assertThat(node.view().round()).isEqualTo(3);
    }

    @Test
    void aLockedNodePrevotesNilForAnotherBlock() { // line 23
        HeightConsensus node = lockedInRoundZero(fourth);
        nextRoundOnNil(node, 0);

        assertThat(votes(propose(node, 1, other)))
                .containsExactly(TestNetwork.prevote(context, 1, Optional.empty(), fourth));
    }

    @Test
    void aLockedNodePrevotesAnotherBlockThatAQuorumPrevotedLater() { // line 29
        HeightConsensus node = lockedInRoundZero(fourth);
        nextRoundOnNil(node, 0);
        nextRoundOnNil(node, 1);
        Proposal proposal =
                TestNetwork.proposal(
                        context,
                        2,
                        other,
                        OptionalInt.of(1),
                        List.of(
                                TestNetwork.prevote(context, 1, Optional.of(other), leader),
                                TestNetwork.prevote(context, 1, Optional.of(other), second),
                                TestNetwork.prevote(context, 1, Optional.of(other), third)),
                        third);

        assertThat(votes(receiveAndCheck(node, proposal)))
                .containsExactly(TestNetwork.prevote(context, 2, Optional.of(other), fourth));
    }

    @Test
    void aLeaderProposesTheBlockOfTheLastQuorumAgainWithItsPrevotes() { // lines 15 and 16
        HeightConsensus node = lockedInRoundZero(second);

        Proposal proposal = proposals(nextRoundOnNil(node, 0)).getFirst();

        assertThat(proposal.block()).isEqualTo(block);
        assertThat(proposal.validRound()).hasValue(0);
        assertThat(new ConsensusVerifier(context, network.signatures).verify(proposal))
                .isInstanceOf(Verification.Ok.class);
    }

    @Test
    void aQuorumOfPrecommitsOfAnEarlierRoundDecides() { // line 49
        HeightConsensus node = lockedInRoundZero(fourth);
        prevote(node, 1, Optional.empty(), leader);
        prevote(node, 1, Optional.empty(), second);
        assertThat(node.view().round()).isEqualTo(1);
        precommit(node, 0, Optional.of(block), leader);

        List<ConsensusEffect> effects = precommit(node, 0, Optional.of(block), second);

        assertThat(effects).hasAtLeastOneElementOfType(ConsensusEffect.Decided.class);
        assertThat(node.view().step()).isEqualTo(ConsensusStep.COMMIT);
    }

    @Test
    void precommitsForDifferentStatesAfterABlockDoNotAddUp() {
        HeightConsensus node = lockedInRoundZero(fourth);
        VoteTarget wrong = new VoteTarget(Optional.of(block.hash()), TestNetwork.utxo(other));
        receive(node, TestNetwork.vote(context, 0, VoteStep.PRECOMMIT, wrong, leader));
        precommit(node, 0, Optional.of(block), second);

        assertThat(node.certificate()).isEmpty();
    }

    @Test
    void anOpposedBlockGetsNoPrevoteButAPrecommitOnceAQuorumHasPrevotedIt() {
        HeightConsensus node = opened(fourth);

        assertThat(votes(propose(node, 0, block, new Validity.Opposed(TestNetwork.utxo(block)))))
                .containsExactly(TestNetwork.prevote(context, 0, Optional.empty(), fourth));
        prevote(node, 0, Optional.of(block), leader);
        prevote(node, 0, Optional.of(block), second);
        assertThat(votes(prevote(node, 0, Optional.of(block), third)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.of(block), fourth));
    }

    @ParameterizedTest(name = "a quorum in round {0}")
    @CsvSource({"0, false", "1, true"})
    void aLockOfRoundOneYieldsToNoOlderQuorum(int validRound, boolean yields) { // line 29
        HeightConsensus node = opened(fourth);
        nextRoundOnNil(node, 0);
        propose(node, 1, block);
        prevote(node, 1, Optional.of(block), leader);
        prevote(node, 1, Optional.of(block), second);
        nextRoundOnNil(node, 1);
        Proposal proposal = TestNetwork.proposal(context, 2, other, OptionalInt.of(validRound), List.of(), third);

        assertThat(votes(receiveAndCheck(node, proposal)))
                .containsExactly(TestNetwork.prevote(context, 2, Optional.of(other).filter(_ -> yields), fourth));
    }

    @Test
    void aLockedNodeVotesForItsBlockAgainInALaterRound() { // lines 23 and 36
        HeightConsensus node = lockedInRoundZero(fourth);
        nextRoundOnNil(node, 0);

        assertThat(votes(propose(node, 1, block)))
                .containsExactly(TestNetwork.prevote(context, 1, Optional.of(block), fourth));
        prevote(node, 1, Optional.of(block), leader);
        assertThat(persisted(prevote(node, 1, Optional.of(block), second)).locked())
                .contains(new ConsensusRecord.Lock(1, block.hash()));
    }

    @Test
    void aQuorumThatComesAfterANilPrecommitIsNotPrecommitted() { // lines 37 and 42
        HeightConsensus node = opened(fourth);
        propose(node, 0, block);
        prevote(node, 0, Optional.of(block), leader);
        timeout(node, 0, Kind.PREVOTE);

        assertThat(votes(prevote(node, 0, Optional.of(block), second))).isEmpty();
        assertThat(votes(timeout(node, 0, Kind.PREVOTE))).isEmpty();
    }

    @Test
    void aQuorumThatComesBeforeTheOwnPrevoteIsPrecommittedAfterIt() { // line 36
        HeightConsensus node = opened(fourth);
        List.of(leader, second, third).forEach(voter -> prevote(node, 0, Optional.of(block), voter));
        node.step(new ConsensusEvent.BlockFetched(block));

        assertThat(votes(checked(node, block))).isEmpty();
        assertThat(votes(timeout(node, 0, Kind.PROPOSE)))
                .endsWith(TestNetwork.precommit(context, 0, Optional.of(block), fourth));
    }

    @Test
    void aTimeoutOfAnotherRoundOrHeightDoesNothing() { // lines 57, 61 and 65
        HeightConsensus node = node(fourth);
        assertThat(timeout(node, 0, Kind.PRECOMMIT)).isEmpty();
        open(node);
        nextRoundOnNil(node, 0);

        assertThat(timeout(node, 0, Kind.PROPOSE)).isEmpty();
        assertThat(node.step(new ConsensusEvent.TimeoutFired(new ConsensusTimeout(2, 1, Kind.PROPOSE)))).isEmpty();
        timeout(node, 1, Kind.PROPOSE);
        assertThat(timeout(node, 0, Kind.PREVOTE)).isEmpty();
        assertThat(timeout(node, 0, Kind.PRECOMMIT)).isEmpty();
        assertThat(node.round()).isOne();
    }

    @Test
    void onlyTheLeaderProposesAndOnlyOnceAndBeforeItsPrevote() { // line 18
        ConsensusEvent built = new ConsensusEvent.BlockBuilt(other);
        HeightConsensus proposed = opened(leader);
        proposed.step(new ConsensusEvent.BlockBuilt(block));
        HeightConsensus late = opened(leader);
        timeout(late, 0, Kind.PROPOSE);

        assertThat(List.of(opened(fourth), proposed, late)).allMatch(node -> node.step(built).isEmpty());
    }

    @Test
    void anOpposedBlockThatAnEarlierQuorumPrevotedGetsAPrevote() {
        HeightConsensus node = opened(fourth);
        nextRoundOnNil(node, 0);
        receive(node, TestNetwork.proposal(context, 1, block, OptionalInt.of(0), List.of(), second));

        assertThat(
                        votes(
                                node.step(
                                        new ConsensusEvent.BlockChecked(
                                                block, new Validity.Opposed(TestNetwork.utxo(block))))))
                .containsExactly(TestNetwork.prevote(context, 1, Optional.of(block), fourth));
    }

    @Test
    void aVerdictThatNobodyAskedForIsIgnoredForTheBlockOfALaterRoundToo() {
        HeightConsensus node = opened(fourth);
        propose(node, 1, block);

        assertThat(nextRoundOnNil(node, 0)).contains(new ConsensusEffect.CheckBlock(block));
    }

    @Test
    void aVerdictThatNobodyAskedForMakesNoBlockValid() {
        HeightConsensus node = opened(fourth);
        checked(node, block);

        assertThat(receive(node, network.proposal(context, 0, block)))
                .containsExactly(new ConsensusEffect.CheckBlock(block));
    }
}

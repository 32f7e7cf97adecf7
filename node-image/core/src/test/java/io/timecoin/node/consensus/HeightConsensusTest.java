package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.consensus.ConsensusTimeout.Kind;
import io.timecoin.node.crypto.Signer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Tests missing blocks, resends, evidence, certificates and restarts within a height. */
class HeightConsensusTest extends OneHeight {
    @Test
    void aBlockThatAQuorumVotesForAndThatIsLackingIsAskedForUntilItComes() {
        HeightConsensus node = opened(fourth);
        timeout(node, 0, Kind.PROPOSE);
        prevote(node, 0, Optional.of(block), leader);
        prevote(node, 0, Optional.of(block), second);
        ConsensusEffect request = new ConsensusEffect.RequestBlock(block.hash(), keys(List.of(leader, second, third)));

        assertThat(prevote(node, 0, Optional.of(block), third)).contains(request);
        assertThat(timeout(node, 0, Kind.RESEND)).contains(request);
        assertThat(node.step(new ConsensusEvent.BlockFetched(other))).isEmpty();
        assertThat(node.step(new ConsensusEvent.BlockFetched(block)))
                .containsExactly(new ConsensusEffect.CheckBlock(block));
        assertThat(votes(checked(node, block)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.of(block), fourth));
    }

    @Test
    void anotherBodyOfAnInvalidBlockIsAskedForWhenAQuorumVotesForIt() {
        HeightConsensus node = opened(fourth);
        propose(node, 0, block, new Validity.Invalid("another body"));
        prevote(node, 0, Optional.of(block), leader);
        prevote(node, 0, Optional.of(block), second);

        assertThat(prevote(node, 0, Optional.of(block), third))
                .hasAtLeastOneElementOfType(ConsensusEffect.RequestBlock.class);
        node.step(new ConsensusEvent.BlockFetched(block));
        assertThat(votes(checked(node, block)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.of(block), fourth));
    }

    @Test
    void ownMessagesOfTwoRoundsAreSentAgainAndWhoLagsGetsTheVotesThatLedToTheRound() {
        HeightConsensus node = opened(fourth);
        for (int round = 0; round < 3; round++) {
            timeout(node, round, Kind.PROPOSE);
            precommit(node, round, Optional.empty(), leader);
            precommit(node, round, Optional.empty(), second);
            precommit(node, round, Optional.empty(), third);
        }
        timeout(node, 3, Kind.PROPOSE);
        prevote(node, 3, Optional.empty(), leader);

        List<ConsensusEffect> effects = timeout(node, 0, Kind.RESEND);

        assertThat(votes(effects))
                .containsExactly(
                        TestNetwork.prevote(context, 2, Optional.empty(), fourth),
                        TestNetwork.prevote(context, 3, Optional.empty(), fourth));
        List<Vote> entry =
                List.of(
                        TestNetwork.precommit(context, 2, Optional.empty(), sorted(0)),
                        TestNetwork.precommit(context, 2, Optional.empty(), sorted(1)),
                        TestNetwork.precommit(context, 2, Optional.empty(), sorted(2)));
        assertThat(sentTo(second, effects)).isEqualTo(entry);
        assertThat(sentTo(third, effects)).isEqualTo(entry);
        assertThat(sentTo(leader, effects)).isEmpty();
        assertThat(armed(effects)).containsExactly(Kind.RESEND);
    }

    @Test
    void theSlotOpensOnMessagesOfSoManyMembersThatOneIsHonest() {
        HeightConsensus node = node(fourth);

        prevote(node, 0, Optional.empty(), leader);
        assertThat(node.view().step()).isEqualTo(ConsensusStep.IDLE);
        prevote(node, 0, Optional.empty(), second);

        assertThat(node.view().step()).isEqualTo(ConsensusStep.PROPOSE);
    }

    @Test
    void anEarlyProposalWaitsAndIsNoEvidence() {
        HeightConsensus node = opened(fourth);

        assertThat(receive(node, network.proposal(context, 1, block))).isEmpty();

        assertThat(nextRoundOnNil(node, 0)).contains(new ConsensusEffect.CheckBlock(block));
    }

    @Test
    void twoVotesAndTwoProposalsInOnePlaceAreEvidenceOnce() {
        HeightConsensus node = opened(fourth);
        propose(node, 0, block);
        prevote(node, 0, Optional.of(block), leader);

        assertThat(evidence(prevote(node, 0, Optional.empty(), leader))).hasSize(1);
        assertThat(evidence(prevote(node, 0, Optional.empty(), leader))).isEmpty();
        assertThat(evidence(receive(node, network.proposal(context, 0, other)))).hasSize(1);
        assertThat(evidence(receive(node, network.proposal(context, 0, other)))).isEmpty();
        assertThat(evidence(receive(node, network.proposal(context, 0, block)))).isEmpty();
    }

    @Test
    void aCertificateDecidesOnceItsBlockIsHere() {
        HeightConsensus node = opened(fourth);

        assertThat(certified(node, certificate(block, leader, second, third)))
                .hasAtLeastOneElementOfType(ConsensusEffect.RequestBlock.class);
        node.step(new ConsensusEvent.BlockFetched(block));

        assertThat(checked(node, block))
                .containsExactly(new ConsensusEffect.Decided(block, certificate(block, leader, second, third)));
    }

    @Test
    void aLatePrecommitIsAddedToTheCertificate() {
        HeightConsensus node = decided();

        assertThat(precommit(node, 0, Optional.of(block), third))
                .containsExactly(
                        new ConsensusEffect.CertificateExtended(certificate(block, leader, second, third, fourth)));
    }

    @Test
    void whoHasNotDecidedIsAnsweredWithTheCertificateOnceUntilTheNextResend() {
        HeightConsensus node = decided();
        ConsensusEffect answer =
                new ConsensusEffect.Send(third.publicKey(), certificate(block, leader, second, fourth));

        ConsensusEffect timer =
                new ConsensusEffect.Arm(new ConsensusTimeout(node.height(), 0, Kind.RESEND), Timeouts.DEFAULT.resend());

        assertThat(prevote(node, 0, Optional.empty(), third)).containsExactly(answer, timer);
        assertThat(prevote(node, 1, Optional.empty(), third)).isEmpty();
        assertThat(timeout(node, 0, Kind.RESEND)).isEmpty();
        assertThat(prevote(node, 1, Optional.empty(), third)).containsExactly(answer, timer);
    }

    @Test
    void twoCertificatesOfOneHeightAreSaidLoudly() {
        HeightConsensus node = decided();

        assertThat(certified(node, certificate(other, leader, second, third)))
                .singleElement()
                .isInstanceOf(ConsensusEffect.Halted.class);
    }

    @Test
    void afterARestartTheSameBytesAreSentAgainAndNothingElseIsSigned() {
        HeightConsensus before = lockedInRoundZero(fourth);
        nextRoundOnNil(before, 0);
        ConsensusRecord record = persisted(propose(before, 1, other));

        HeightConsensus after =
                new HeightConsensus(
                        context,
                        Optional.of(fourth),
                        Timeouts.DEFAULT,
                        Optional.of(record),
                        TestNetwork.scheduled(context));
        List<ConsensusEffect> effects = open(after);

        assertThat(votes(effects)).containsAll(record.votes());
        assertThat(effects).noneMatch(ConsensusEffect.Persist.class::isInstance);
        assertThat(votes(propose(after, 1, block))).isEmpty();
        assertThat(after.view().step()).isEqualTo(ConsensusStep.PREVOTE);
    }

    @Test
    void aRecordOfAnotherKeyIsRefused() {
        ConsensusRecord record = persisted(propose(opened(fourth), 0, block));

        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new HeightConsensus(
                                context,
                                Optional.of(third),
                                Timeouts.DEFAULT,
                                Optional.of(record),
                                TestNetwork.scheduled(context)))
                .withMessageContaining(fourth.publicKey().toHex());
    }

    @Test
    void aNodeThatIsNoMemberFollowsAndSignsNothing() {
        HeightConsensus node =
                new HeightConsensus(
                        context, Optional.empty(), Timeouts.DEFAULT, Optional.empty(), TestNetwork.scheduled(context));
        List<ConsensusEffect> effects = new ArrayList<>(open(node));
        effects.addAll(propose(node, 0, block));
        for (Signer signer : List.of(leader, second, third)) {
            effects.addAll(prevote(node, 0, Optional.of(block), signer));
            effects.addAll(precommit(node, 0, Optional.of(block), signer));
        }

        assertThat(effects)
                .noneMatch(ConsensusEffect.Broadcast.class::isInstance)
                .contains(new ConsensusEffect.Decided(block, certificate(block, leader, second, third)));
    }

    @Test
    void aKeyThatIsNoVoterSignsNothing() {
        assertThat(votes(propose(opened(network.signatures.signer("outsider")), 0, block))).isEmpty();
    }

    @Test
    void aRecordOfAnotherHeightIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> restarted(fourth, ConsensusRecord.committed(7)));
    }

    @Test
    void aLockOutlivesARestart() {
        HeightConsensus before = lockedInRoundZero(fourth);
        nextRoundOnNil(before, 0);
        HeightConsensus after = restarted(fourth, persisted(timeout(before, 1, Kind.PROPOSE)));
        open(after);
        assertThat(after.block(block.hash())).contains(block);
        nextRoundOnNil(after, 1);

        assertThat(votes(propose(after, 2, other)))
                .containsExactly(TestNetwork.prevote(context, 2, Optional.empty(), fourth));
    }

    @Test
    void aLeaderThatRestartsRepeatsItsProposalAndMakesNoOther() {
        List<ConsensusEffect> first = opened(leader).step(new ConsensusEvent.BlockBuilt(block));
        HeightConsensus after = restarted(leader, persisted(first));

        List<ConsensusEffect> effects = open(after);

        assertThat(proposals(effects)).isEqualTo(proposals(first));
        assertThat(effects).contains(new ConsensusEffect.CheckBlock(block));
        assertThat(armed(effects)).containsExactly(Kind.RESEND, Kind.PROPOSE);
        assertThat(after.step(new ConsensusEvent.BlockBuilt(other))).isEmpty();
    }

    @Test
    void aVoteFromBeforeARestartCountsTowardsTheQuorum() {
        HeightConsensus after = restarted(fourth, persisted(timeout(opened(fourth), 0, Kind.PROPOSE)));
        open(after);
        prevote(after, 0, Optional.empty(), leader);

        assertThat(votes(prevote(after, 0, Optional.empty(), second)))
                .containsExactly(TestNetwork.precommit(context, 0, Optional.empty(), fourth));
    }

    @Test
    void aDecidedHeightSignsNothing() {
        HeightConsensus node = opened(fourth);
        HeightConsensus leading = opened(leader);
        for (HeightConsensus deciding : List.of(node, leading)) {
            certified(deciding, certificate(block, second, third, fourth));
            deciding.step(new ConsensusEvent.BlockFetched(block));
            checked(deciding, block);
        }

        assertThat(node.step(new ConsensusEvent.LeaderAbsent(0))).isEmpty();
        assertThat(leading.step(new ConsensusEvent.BlockBuilt(other))).isEmpty();
        assertThat(node.decision()).contains(new CertifiedBlock(block, certificate(block, second, third, fourth)));
    }

    @Test
    void onlyANewPrecommitOfTheSameRoundBlockAndStateJoinsTheCertificate() {
        HeightConsensus node = decided();
        VoteTarget decided = new VoteTarget(Optional.of(block.hash()), TestNetwork.utxo(block));

        List<Vote> unfit =
                List.of(
                        TestNetwork.vote(context, 0, VoteStep.PREVOTE, decided, third),
                        TestNetwork.vote(context, 1, VoteStep.PRECOMMIT, decided, third),
                        TestNetwork.vote(
                                context,
                                0,
                                VoteStep.PRECOMMIT,
                                new VoteTarget(Optional.of(other.hash()), decided.utxo()),
                                third),
                        TestNetwork.vote(
                                context,
                                0,
                                VoteStep.PRECOMMIT,
                                new VoteTarget(decided.block(), TestNetwork.utxo(other)),
                                third),
                        TestNetwork.vote(context, 0, VoteStep.PRECOMMIT, decided, leader),
                        TestNetwork.vote(context, 0, VoteStep.PRECOMMIT, decided, second),
                        TestNetwork.vote(context, 0, VoteStep.PRECOMMIT, decided, fourth));

        assertThat(unfit)
                .flatMap(vote -> receive(node, vote))
                .noneMatch(ConsensusEffect.CertificateExtended.class::isInstance);
    }

    @Test
    void anotherCertificateOfTheBlockAddsItsSignaturesOnlyFromTheSameRound() {
        HeightConsensus node = decided();
        CommitCertificate same = certificate(block, leader, second, third);

        assertThat(
                        certified(
                                node,
                                new CommitCertificate(same.height(), 1, same.block(), same.utxo(), same.signatures())))
                .isEmpty();
        assertThat(certified(node, same))
                .containsExactly(
                        new ConsensusEffect.CertificateExtended(certificate(block, leader, second, third, fourth)));
    }

    @Test
    void aCertificateThatDiffersOnlyInItsBlockOrOnlyInItsStateHaltsTheNode() {
        List<CommitCertificate> conflicting =
                List.of(
                        new CommitCertificate(1, 0, other.hash(), TestNetwork.utxo(block), List.of()),
                        new CommitCertificate(1, 0, block.hash(), TestNetwork.utxo(other), List.of()));

        assertThat(conflicting)
                .flatMap(certificate -> certified(decided(), certificate))
                .hasSize(2)
                .hasOnlyElementsOfType(ConsensusEffect.Halted.class);
    }

    @Test
    void aRepeatedVoteIsNoEvidenceButAProposalWithAnotherValidRoundIs() {
        HeightConsensus node = opened(fourth);
        prevote(node, 0, Optional.of(block), leader);
        receive(node, network.proposal(context, 1, block));

        assertThat(evidence(prevote(node, 0, Optional.of(block), leader))).isEmpty();
        assertThat(
                        evidence(
                                receive(
                                        node,
                                        TestNetwork.proposal(context, 1, block, OptionalInt.of(0), List.of(), second))))
                .hasSize(1);
    }

    @Test
    void aBlockIsKeptOnlyIfItWasProposedFirstOrRequested() {
        HeightConsensus node = opened(fourth);
        propose(node, 0, block);

        receive(node, network.proposal(context, 0, other));
        node.step(new ConsensusEvent.BlockFetched(other));

        assertThat(node.block(other.hash())).isEmpty();
    }

    @Test
    void votesOfItsOwnRoundDoNotMakeARestartedNodeBeginItAgain() {
        HeightConsensus before = opened(fourth);
        nextRoundOnNil(before, 0);
        HeightConsensus after = restarted(fourth, persisted(timeout(before, 1, Kind.PROPOSE)));
        open(after);

        prevote(after, 1, Optional.empty(), leader);

        assertThat(after.currentStep()).isEqualTo(ConsensusStep.PREVOTE);
    }

    private HeightConsensus restarted(Signer signer, ConsensusRecord record) {
        return new HeightConsensus(
                context, Optional.of(signer), Timeouts.DEFAULT, Optional.of(record), TestNetwork.scheduled(context));
    }
}

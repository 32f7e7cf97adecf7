package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusTimeout.Kind;
import io.timecoin.node.crypto.Signer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A faulty member cannot make a node use unbounded memory or double-sign. */
class ConsensusBoundsTest {
    private final TestNetwork network = new TestNetwork(4);
    private final HeightContext context = network.first();

    @Test
    void ofAMembersLaterRoundsTheTwoLatestAreKept() {
        HeightVotes votes = new HeightVotes(2);
        Signer liar = network.signers.getFirst();

        for (int round = 1; round <= 1_000; round++) {
            votes.add(Verified.trusted(TestNetwork.prevote(context, round, Optional.empty(), liar)));
        }

        assertThat(IntStream.rangeClosed(0, 1_000).filter(r -> votes.of(r).count(VoteStep.PREVOTE) > 0))
                .containsExactly(999, 1_000);
    }

    @Test
    void roundsLongPastAreForgottenAndNotTakenAgain() {
        HeightVotes votes = new HeightVotes(2);
        Verified<Vote> old =
                Verified.trusted(TestNetwork.prevote(context, 0, Optional.empty(), network.signers.getFirst()));
        votes.add(old);

        votes.enter(HeightVotes.PAST_ROUNDS + 1);
        votes.add(old);

        assertThat(votes.of(0).count(VoteStep.PREVOTE)).isZero();
    }

    @Test
    void proposalsFarAheadAreLeftToTheNextResend() {
        ProposalBuffer proposals = new ProposalBuffer();

        assertThat(proposals.add(proposal(ProposalBuffer.ROUNDS_AHEAD))).isTrue();
        assertThat(proposals.add(proposal(ProposalBuffer.ROUNDS_AHEAD + 1))).isFalse();
        assertThat(proposals.all()).hasSize(1);
    }

    @Test
    void whatOneKeySignsOnlyGrows() { // crashes rather than double-sign
        OwnMessages own = new OwnMessages(context, network.signers.getFirst());
        own.vote(3, VoteStep.PREVOTE, VoteTarget.NIL);
        own.vote(3, VoteStep.PRECOMMIT, VoteTarget.NIL);

        assertThatIllegalStateException()
                .isThrownBy(() -> own.vote(3, VoteStep.PREVOTE, VoteTarget.NIL))
                .withMessageContaining("already signed");
        assertThatIllegalStateException().isThrownBy(() -> own.vote(2, VoteStep.PRECOMMIT, VoteTarget.NIL));
    }

    @Test
    void timeoutsDoubleUpToTheirCeilingAndThenGrowLinearly() {
        Timeouts timeouts = Timeouts.DEFAULT;

        assertThat(timeouts.of(Kind.PROPOSE, 0)).isEqualTo(Duration.ofMillis(600));
        assertThat(timeouts.of(Kind.PREVOTE, 2)).isEqualTo(Duration.ofMillis(1_200));
        assertThat(timeouts.of(Kind.PRECOMMIT, 5)).isEqualTo(Duration.ofSeconds(8));
        assertThat(timeouts.of(Kind.PRECOMMIT, 6)).isEqualTo(Duration.ofSeconds(9));
        assertThat(timeouts.of(Kind.PRECOMMIT, Integer.MAX_VALUE))
                .isEqualTo(Duration.ofSeconds(Integer.MAX_VALUE + 3L));
        assertThat(timeouts.atInterval(Duration.ofMinutes(10)).of(Kind.PROPOSE, 0)).isEqualTo(Duration.ofSeconds(8));
        assertThat(timeouts.of(Kind.RESEND, 9)).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void aKeyRefusesToSignAgainWhatItSignedBeforeARestart() {
        Signer signer = network.signers.getFirst();
        Block block = TestNetwork.block(context, "a");
        List<Vote> signed =
                List.of(
                        TestNetwork.precommit(context, 3, Optional.empty(), signer),
                        TestNetwork.prevote(context, 3, Optional.empty(), signer));
        OwnMessages own = new OwnMessages(context, signer);

        own.restore(
                new ConsensusRecord(
                        1,
                        3,
                        ConsensusStep.PRECOMMIT,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        signed));

        assertThatIllegalStateException().isThrownBy(() -> own.vote(3, VoteStep.PRECOMMIT, VoteTarget.NIL));
        assertThatIllegalStateException().isThrownBy(() -> own.propose(3, block, OptionalInt.empty(), List.of()));
    }

    @Test
    void ownProposalsOfTheLastTwoRoundsAreKept() {
        OwnMessages own = new OwnMessages(context, network.signers.getFirst());

        for (int round = 0; round < 3; round++) {
            own.propose(round, TestNetwork.block(context, "a"), OptionalInt.empty(), List.of());
        }

        assertThat(own.proposals()).extracting(Proposal::round).containsExactly(1, 2);
        assertThat(own.hasProposed(3)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void theRoundsThatOneMemberVotesInDisplaceNoVoteOfAnother(VoteStep phase) {
        HeightVotes votes = new HeightVotes(2);
        Signer honest = network.signers.getFirst();
        Signer liar = network.signers.getLast();
        votes.add(Verified.trusted(TestNetwork.vote(context, 1, phase, VoteTarget.NIL, honest)));
        for (int round = 1; round <= 3; round++) {
            votes.add(Verified.trusted(TestNetwork.vote(context, round, phase, VoteTarget.NIL, liar)));
        }

        votes.add(Verified.trusted(TestNetwork.vote(context, 4, phase, VoteTarget.NIL, honest)));

        assertThat(votes.of(1).voters()).containsOnlyKeys(honest.publicKey());
    }

    private Verified<Proposal> proposal(int round) {
        return Verified.trusted(network.proposal(context, round, TestNetwork.block(context, "block " + round)));
    }
}

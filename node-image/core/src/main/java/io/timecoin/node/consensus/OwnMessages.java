package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Signs this node's proposals and votes for a height, and holds those of the last two rounds for resending. */
final class OwnMessages {
    private final HeightContext context;
    private final Signer signer;
    private final SigningGuard guard = new SigningGuard();
    private final List<Proposal> proposals = new ArrayList<>();
    private final List<Vote> votes = new ArrayList<>();
    private boolean unsaved;

    OwnMessages(HeightContext context, Signer signer) {
        this.context = context;
        this.signer = signer;
    }

    /** Restores the messages that were signed before a restart. */
    void restore(ConsensusRecord record) {
        proposals.addAll(record.proposals());
        votes.addAll(record.votes());
        inOrder().forEach(message -> guard.restore(SigningGuard.Position.of(message)));
    }

    PublicKey key() {
        return signer.publicKey();
    }

    boolean hasProposed(int round) {
        return proposals.stream().anyMatch(proposal -> proposal.round() == round);
    }

    Proposal propose(int round, Block block, OptionalInt validRound, List<Vote> justification) {
        guard.admit(new SigningGuard.Position(round, ConsensusStep.PROPOSE));
        Proposal proposal =
                new Proposal(
                        context.height(),
                        round,
                        block,
                        validRound,
                        justification,
                        key(),
                        signer.sign(
                                SignedBytes.proposal(context.chainId(), context.height(), round, block, validRound)));
        proposals.add(proposal);
        unsaved = true;
        dropOldRounds();
        return proposal;
    }

    Vote vote(int round, VoteStep phase, VoteTarget choice) {
        guard.admit(SigningGuard.Position.of(round, phase));
        Vote vote =
                new Vote(
                        context.height(),
                        round,
                        phase,
                        choice.block(),
                        choice.utxo(),
                        key(),
                        signer.sign(
                                SignedBytes.vote(
                                        context.chainId(),
                                        context.height(),
                                        round,
                                        phase,
                                        choice.block(),
                                        choice.utxo())));
        votes.add(vote);
        unsaved = true;
        dropOldRounds();
        return vote;
    }

    /** Whether anything was signed since the last call, and so must be persisted before it is sent. */
    boolean takeUnsaved() {
        boolean signed = unsaved;
        unsaved = false;
        return signed;
    }

    List<Proposal> proposals() {
        return List.copyOf(proposals);
    }

    List<Vote> votes() {
        return List.copyOf(votes);
    }

    /** Returns all messages, proposals first, because a vote is useless without its block. */
    List<MemberMessage> inOrder() {
        List<MemberMessage> messages = new ArrayList<>(proposals);
        messages.addAll(votes);
        return messages;
    }

    private void dropOldRounds() {
        int oldest =
                IntStream.concat(proposals.stream().mapToInt(Proposal::round), votes.stream().mapToInt(Vote::round))
                        .distinct()
                        .map(round -> -round)
                        .sorted()
                        .map(round -> -round)
                        .limit(2)
                        .min()
                        .orElse(0);
        proposals.removeIf(proposal -> proposal.round() < oldest);
        votes.removeIf(vote -> vote.round() < oldest);
    }
}

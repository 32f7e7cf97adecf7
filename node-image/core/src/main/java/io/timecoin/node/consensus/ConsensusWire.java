package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Refusal;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ConsensusMessage.CommitExtension;
import io.timecoin.node.wire.ConsensusMessage.ProposalExtension;
import io.timecoin.node.wire.ConsensusMessage.VoteExtension;
import io.timecoin.node.wire.VotePhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts consensus messages to and from protocol v1 with its extension fields (protocol.md, Messages). A voter is
 * identified by its key in hex; a nil vote has the zero hash and {@code approve} set to false.
 */
public final class ConsensusWire {
    private ConsensusWire() {}

    /** Returns the wire form of a message. */
    public static ConsensusMessage toWire(MemberMessage message) {
        return switch (message) {
            case Proposal proposal -> toWire(proposal);
            case Vote vote -> toWire(vote);
            case CommitCertificate certificate -> toWire(certificate);
        };
    }

    /** Returns the wire form of a certificate. */
    public static BlockCommit toWire(CommitCertificate certificate) {
        return new BlockCommit(
                certificate.block(),
                certificate.height(),
                certificate.signatures().stream().map(ConsensusWire::toWire).toList(),
                Optional.of(new CommitExtension(certificate.round(), certificate.utxo())));
    }

    /** Parses a proposal. One without the extension fields comes from a reference node and is rejected. */
    public static Verification<Proposal> parse(BlockProposal message) {
        Optional<PublicKey> proposer = key(message.proposer());
        Optional<Signature> signature = signature(message.signature());
        Optional<List<Vote>> justification = message.extension().flatMap(extension -> votes(extension.justification()));
        if (proposer.isEmpty()
                || signature.isEmpty()
                || justification.isEmpty()
                || message.round() < 0
                || message.round() > Integer.MAX_VALUE) {
            return malformed("a proposal");
        }
        return new Verification.Ok<>(
                new Proposal(
                        message.block().height(),
                        (int) message.round(),
                        message.block(),
                        message.extension().orElseThrow().validRound(),
                        justification.get(),
                        proposer.get(),
                        signature.get()));
    }

    /** Parses a vote. One without the extension fields comes from a reference node and is rejected. */
    public static Verification<Vote> parse(BlockVote message) {
        return vote(message).<Verification<Vote>>map(Verification.Ok::new).orElseGet(() -> malformed("a vote"));
    }

    /** Parses a certificate. One without the extension fields comes from a reference node and is rejected. */
    public static Verification<CommitCertificate> parse(BlockCommit message) {
        List<CommitSignature> signatures =
                message.signatures().stream().flatMap(signed -> parse(signed).stream()).toList();
        if (message.extension().isEmpty() || signatures.size() < message.signatures().size()) {
            return malformed("a certificate");
        }
        return new Verification.Ok<>(
                new CommitCertificate(
                        message.height(),
                        message.extension().get().round(),
                        message.blockHash(),
                        message.extension().get().utxo(),
                        signatures));
    }

    private static BlockProposal toWire(Proposal proposal) {
        return new BlockProposal(
                proposal.block(),
                proposal.proposer().toHex(),
                proposal.signature().bytes(),
                proposal.round(),
                Optional.of(
                        new ProposalExtension(
                                proposal.validRound(),
                                proposal.justification().stream().map(ConsensusWire::toWire).toList())));
    }

    private static BlockVote toWire(Vote vote) {
        return new BlockVote(
                vote.block().orElse(Hash.ZERO),
                vote.height(),
                vote.voter().toHex(),
                vote.signature().bytes(),
                vote.block().isPresent(),
                Optional.of(new VoteExtension(vote.round(), toWire(vote.phase()), vote.utxo())));
    }

    private static ConsensusMessage.CommitSignature toWire(CommitSignature signed) {
        return new ConsensusMessage.CommitSignature(signed.voter().toHex(), signed.signature().bytes());
    }

    private static VotePhase toWire(VoteStep phase) {
        return switch (phase) {
            case PREVOTE -> VotePhase.PREVOTE;
            case PRECOMMIT -> VotePhase.PRECOMMIT;
        };
    }

    private static VoteStep parse(VotePhase phase) {
        return switch (phase) {
            case PREVOTE -> VoteStep.PREVOTE;
            case PRECOMMIT -> VoteStep.PRECOMMIT;
        };
    }

    private static Optional<Vote> vote(BlockVote message) {
        Optional<PublicKey> voter = key(message.voter());
        Optional<Signature> signature = signature(message.signature());
        boolean nil = message.blockHash().equals(Hash.ZERO);
        if (voter.isEmpty() || signature.isEmpty() || message.extension().isEmpty() || nil == message.approve()) {
            return Optional.empty();
        }
        VoteExtension extension = message.extension().get();
        return Optional.of(
                new Vote(
                        message.height(),
                        extension.round(),
                        parse(extension.phase()),
                        nil ? Optional.empty() : Optional.of(message.blockHash()),
                        extension.utxo(),
                        voter.get(),
                        signature.get()));
    }

    /** Parses all votes, or returns empty if any is malformed. */
    private static Optional<List<Vote>> votes(List<BlockVote> messages) {
        List<Vote> votes = new ArrayList<>();
        messages.forEach(message -> vote(message).ifPresent(votes::add));
        return votes.size() == messages.size() ? Optional.of(votes) : Optional.empty();
    }

    private static Optional<CommitSignature> parse(ConsensusMessage.CommitSignature signed) {
        return key(signed.voter())
                .flatMap(
                        voter -> signature(signed.signature()).map(signature -> new CommitSignature(voter, signature)));
    }

    private static Optional<PublicKey> key(String hex) {
        try {
            return Optional.of(PublicKey.fromHex(hex));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<Signature> signature(Bytes bytes) {
        return bytes.length() == Signature.LENGTH ? Optional.of(new Signature(bytes)) : Optional.empty();
    }

    private static <T> Verification<T> malformed(String what) {
        return new Verification.Refused<>(Refusal.MALFORMED, what + " is not in the form that masternodes use");
    }
}

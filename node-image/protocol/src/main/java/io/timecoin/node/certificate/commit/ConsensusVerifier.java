package io.timecoin.node.certificate.commit;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Verifies the consensus messages of one height, each in isolation, and wraps valid ones in {@link Verified}. */
public final class ConsensusVerifier {
    private final HeightContext context;
    private final SignatureVerifier signatures;

    public ConsensusVerifier(HeightContext context, SignatureVerifier signatures) {
        this.context = context;
        this.signatures = signatures;
    }

    /** Verifies that a vote is well formed and signed by a voter of this height. */
    public Verification<Verified<Vote>> verify(Vote vote) {
        return verdict(vote, faultOf(vote));
    }

    /** Verifies a proposal's leader, format, signature and proof of lock. Does not validate its block. */
    public Verification<Verified<Proposal>> verify(Proposal proposal) {
        return verdict(proposal, faultOf(proposal));
    }

    /** Verifies that a quorum of the voters signed the certificate's precommit. */
    public Verification<Verified<CommitCertificate>> verify(CommitCertificate certificate) {
        return verify(certificate, context.members().quorum());
    }

    private Verification<Verified<CommitCertificate>> verify(CommitCertificate certificate, int needed) {
        return verdict(certificate, faultOf(certificate, needed));
    }

    /** Hints that {@link #verify(CommitCertificate)} will be called soon, so signatures can be checked ahead. */
    public void expect(CommitCertificate certificate) {
        Bytes precommit = signedBytes(certificate);
        for (CommitSignature signed : certificate.signatures()) {
            if (context.members().contains(signed.voter())) {
                signatures.expect(signed.voter(), precommit, signed.signature());
            }
        }
    }

    /** Verifies that enough known voters signed to include an honest one. Other signers are ignored. */
    public Verification<Verified<CommitCertificate>> verifyWitnesses(CommitCertificate certificate) {
        List<CommitSignature> ofMembers =
                certificate.signatures().stream().filter(signed -> context.members().contains(signed.voter())).toList();
        return verify(
                new CommitCertificate(
                        certificate.height(), certificate.round(), certificate.block(), certificate.utxo(), ofMembers),
                context.members().honestWitness());
    }

    private record Fault(Refusal reason, String sentence) {}

    private static <T> Verification<Verified<T>> verdict(T message, Optional<Fault> fault) {
        return fault.isPresent()
                ? new Verification.Refused<>(fault.get().reason(), fault.get().sentence())
                : new Verification.Ok<>(new Verified<>(message));
    }

    private Optional<Fault> faultOf(Vote vote) {
        return faultOfHeightAndRound("vote", vote.height(), vote.round())
                .or(() -> faultOfUtxo(vote))
                .or(() -> faultOfVoter(vote.voter()))
                .or(() -> faultOfSignature(vote.voter(), SignedBytes.vote(context.chainId(), vote), vote.signature()));
    }

    private Optional<Fault> faultOf(Proposal proposal) {
        return faultOfHeightAndRound("proposal", proposal.height(), proposal.round())
                .or(() -> faultOfLeader(proposal))
                .or(() -> faultOfBlock(proposal))
                .or(() ->
                        faultOfSignature(
                                proposal.proposer(),
                                SignedBytes.proposal(context.chainId(), proposal),
                                proposal.signature()))
                .or(() -> faultOfJustification(proposal));
    }

    private Optional<Fault> faultOf(CommitCertificate certificate, int needed) {
        List<PublicKey> voters = certificate.signatures().stream().map(CommitSignature::voter).toList();
        return faultOfHeightAndRound("certificate", certificate.height(), certificate.round())
                .or(() -> faultOfVoterCount(voters, needed, Refusal.NO_QUORUM))
                .or(() -> faultOfBlockHash(Optional.of(certificate.block())))
                .or(() -> faultOfSignatures(certificate));
    }

    /** Checks that every signer is a voter and signed the same precommit. */
    private Optional<Fault> faultOfSignatures(CommitCertificate certificate) {
        Bytes precommit = signedBytes(certificate);
        return firstFault(
                certificate.signatures().stream()
                        .map(signed ->
                                faultOfVoter(signed.voter())
                                        .or(() -> faultOfSignature(signed.voter(), precommit, signed.signature()))));
    }

    private Bytes signedBytes(CommitCertificate certificate) {
        return SignedBytes.vote(
                context.chainId(),
                certificate.height(),
                certificate.round(),
                VoteStep.PRECOMMIT,
                Optional.of(certificate.block()),
                certificate.utxo());
    }

    private Optional<Fault> faultOfHeightAndRound(String kind, long height, int round) {
        if (height != context.height()) {
            return fault(
                    Refusal.OTHER_HEIGHT, "the %s is for height %d, not %d".formatted(kind, height, context.height()));
        }
        if (round == RecoveryId.ROUND) {
            return fault(
                    Refusal.NO_QUORUM,
                    "block %d belongs to a recovery that this node's owner has not accepted".formatted(height));
        }
        return round < 0
                ? fault(Refusal.MALFORMED, "the %s has the round %d".formatted(kind, round))
                : Optional.empty();
    }

    /** Each vote target must have one encoding, or honest votes for it could differ. The zero hash encodes nil. */
    private static Optional<Fault> faultOfUtxo(Vote vote) {
        boolean commitsBlock = vote.phase() == VoteStep.PRECOMMIT && vote.block().isPresent();
        if (!commitsBlock && !vote.utxo().equals(Hash.ZERO)) {
            return fault(Refusal.MALFORMED, "a prevote or a nil vote must not have a UTXO digest");
        }
        return faultOfBlockHash(vote.block());
    }

    private static Optional<Fault> faultOfBlockHash(Optional<Hash> block) {
        return block.filter(Hash.ZERO::equals).isPresent()
                ? fault(Refusal.MALFORMED, "a vote for a block has the hash of nil")
                : Optional.empty();
    }

    private Optional<Fault> faultOfVoter(PublicKey key) {
        return context.members().contains(key)
                ? Optional.empty()
                : fault(Refusal.NOT_A_MEMBER, "%s is not a voter at height %d".formatted(key, context.height()));
    }

    private Optional<Fault> faultOfLeader(Proposal proposal) {
        PublicKey leader = context.leader(proposal.round());
        return proposal.proposer().equals(leader)
                ? Optional.empty()
                : fault(
                        Refusal.NOT_THE_LEADER,
                        "%s proposes in round %d, which %s leads"
                                .formatted(proposal.proposer(), proposal.round(), leader));
    }

    private Optional<Fault> faultOfBlock(Proposal proposal) {
        boolean continues =
                proposal.block().height() == context.height()
                        && proposal.block().header().previousHash().equals(context.previousHash());
        return continues
                ? Optional.empty()
                : fault(Refusal.WRONG_BLOCK, "the proposed block does not follow %s".formatted(context.previousHash()));
    }

    private Optional<Fault> faultOfSignature(PublicKey key, Bytes signed, Signature signature) {
        return signatures.verify(key, signed, signature)
                ? Optional.empty()
                : fault(Refusal.BAD_SIGNATURE, "the signature of %s is invalid".formatted(key));
    }

    /** Tendermint line 28: a prevote quorum for this block in an earlier round. Line 22: none without a valid round. */
    private Optional<Fault> faultOfJustification(Proposal proposal) {
        OptionalInt validRound = proposal.validRound();
        if (validRound.isEmpty()) {
            return proposal.justification().isEmpty()
                    ? Optional.empty()
                    : fault(Refusal.BAD_JUSTIFICATION, "the proposal has prevotes but no valid round");
        }
        int claimed = validRound.getAsInt();
        if (claimed < 0 || claimed >= proposal.round()) {
            return fault(Refusal.BAD_JUSTIFICATION, "the valid round %d is not an earlier round".formatted(claimed));
        }
        List<PublicKey> voters = proposal.justification().stream().map(Vote::voter).toList();
        Hash block = proposal.block().hash();
        return faultOfVoterCount(voters, context.members().quorum(), Refusal.BAD_JUSTIFICATION)
                .or(() ->
                        firstFault(proposal.justification().stream().map(vote -> faultOfProof(vote, claimed, block))));
    }

    private Optional<Fault> faultOfProof(Vote vote, int validRound, Hash block) {
        boolean proves =
                vote.phase() == VoteStep.PREVOTE
                        && vote.round() == validRound
                        && vote.choice().equals(VoteTarget.prevote(block));
        return proves
                ? faultOf(vote).map(fault -> new Fault(Refusal.BAD_JUSTIFICATION, fault.sentence()))
                : fault(Refusal.BAD_JUSTIFICATION, "a vote in the proof of lock has the wrong step, round or block");
    }

    /** Rejects duplicate voters, which bounds the list by n, before any costly signature check. */
    private Optional<Fault> faultOfVoterCount(List<PublicKey> voters, int needed, Refusal tooFew) {
        int size = context.members().size();
        Set<PublicKey> distinct = new TreeSet<>(voters.subList(0, Math.min(voters.size(), size)));
        if (distinct.size() < voters.size()) {
            return fault(Refusal.MALFORMED, "it repeats a voter");
        }
        return voters.size() < needed
                ? fault(tooFew, "%d signatures, the quorum is %d".formatted(voters.size(), needed))
                : Optional.empty();
    }

    private static Optional<Fault> firstFault(Stream<Optional<Fault>> faults) {
        return faults.flatMap(Optional::stream).findFirst();
    }

    private static Optional<Fault> fault(Refusal reason, String sentence) {
        return Optional.of(new Fault(reason, sentence));
    }
}

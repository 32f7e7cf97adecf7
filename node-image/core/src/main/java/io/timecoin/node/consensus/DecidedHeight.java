package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.crypto.PublicKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A height after its decision. It adds late precommits to the certificate, and sends that to lagging voters. */
final class DecidedHeight {
    private final SortedSet<PublicKey> answered = new TreeSet<>();
    private CommitCertificate certificate;

    DecidedHeight(CommitCertificate certificate) {
        this.certificate = certificate;
    }

    CommitCertificate certificate() {
        return certificate;
    }

    /** Whether the certificate was sent since {@link #resetAnswered}. */
    boolean hasAnswered() {
        return !answered.isEmpty();
    }

    /** Allows the certificate to be sent to each voter again. */
    void resetAnswered() {
        answered.clear();
    }

    /** Adds a new matching precommit. Any other vote shows that its sender is undecided, so it is answered. */
    List<ConsensusEffect> handle(Vote vote) {
        boolean agrees =
                vote.phase() == VoteStep.PRECOMMIT
                        && vote.round() == certificate.round()
                        && vote.block().filter(certificate.block()::equals).isPresent()
                        && vote.utxo().equals(certificate.utxo());
        List<ConsensusEffect> grown =
                agrees ? add(List.of(new CommitSignature(vote.voter(), vote.signature()))) : List.of();
        return grown.isEmpty() ? answer(vote.voter()) : grown;
    }

    List<ConsensusEffect> handle(CommitCertificate other) {
        if (!other.block().equals(certificate.block()) || !other.utxo().equals(certificate.utxo())) {
            return List.of(
                    new ConsensusEffect.Halted(
                            "two certificates for height %d: block %s with state %s in round %d, and block %s with state %s in round %d"
                                    .formatted(
                                            certificate.height(),
                                            certificate.block(),
                                            certificate.utxo(),
                                            certificate.round(),
                                            other.block(),
                                            other.utxo(),
                                            other.round())));
        }
        return other.round() == certificate.round() ? add(other.signatures()) : List.of();
    }

    /** Sends the certificate to a voter, at most once until {@link #resetAnswered}. */
    List<ConsensusEffect> answer(PublicKey sender) {
        return answered.add(sender) ? List.of(new ConsensusEffect.Send(sender, certificate)) : List.of();
    }

    private List<ConsensusEffect> add(List<CommitSignature> signatures) {
        List<CommitSignature> all = new ArrayList<>(certificate.signatures());
        for (CommitSignature signed : signatures) {
            int place = Collections.binarySearch(all, signed, CommitSignature.BY_VOTER);
            if (place < 0) {
                all.add(-place - 1, signed);
            }
        }
        if (all.size() == certificate.signatures().size()) {
            return List.of();
        }
        certificate =
                new CommitCertificate(
                        certificate.height(), certificate.round(), certificate.block(), certificate.utxo(), all);
        return List.of(new ConsensusEffect.CertificateExtended(certificate));
    }
}

package io.timecoin.simulator.history;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The signatures that verify and must not count: those of a branch that a rewind has dropped, and those that somebody
 * makes with the key of a former voter. Signing is deterministic, so one counts again once its voter has made it on the
 * new branch.
 */
public final class VoidSignatures {
    private record Approved(PublicKey voter, Hash txid, long set) {}

    private final Set<Approved> approvals = new HashSet<>();
    private final Set<Signature> votes = new HashSet<>();

    /** Declares an approval void. */
    public void add(PublicKey voter, Hash txid, long set) {
        approvals.add(new Approved(voter, txid, set));
    }

    void approvedAgain(PublicKey voter, Hash txid, long set) {
        if (!approvals.isEmpty()) {
            approvals.remove(new Approved(voter, txid, set));
        }
    }

    void addVotes(Stream<Signature> droppedVotes) {
        droppedVotes.forEach(votes::add);
    }

    public void votedAgain(Signature vote) {
        votes.remove(vote);
    }

    public boolean contains(Signature vote) {
        return votes.contains(vote);
    }

    /**
     * Whether a certificate has a void approval. That of its holder is exempt, because a voter can count its own before
     * it sends it.
     */
    public boolean taint(FinalityCertificate certificate, PublicKey holder) {
        return !approvals.isEmpty()
                && certificate.approvals().stream()
                        .map(Approval::voter)
                        .filter(voter -> !voter.equals(holder))
                        .anyMatch(voter ->
                                approvals.contains(new Approved(voter, certificate.txid(), certificate.set())));
    }
}

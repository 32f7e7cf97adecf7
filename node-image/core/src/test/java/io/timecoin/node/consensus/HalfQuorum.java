package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Imitates a quorum of only a majority: once more than half have voted, it forges the other votes. */
final class HalfQuorum {
    private record Content(long height, int round, VoteStep phase, VoteTarget choice) {}

    private final List<Signer> everyone;
    private final Map<Content, Set<PublicKey>> voters = new HashMap<>();

    HalfQuorum(List<Signer> everyone) {
        this.everyone = List.copyOf(everyone);
    }

    /** Returns matching votes of all others, once more than half, including this member, have cast this vote. */
    List<Verified<Vote>> completed(Vote vote) {
        Set<PublicKey> alike =
                voters.computeIfAbsent(
                        new Content(vote.height(), vote.round(), vote.phase(), vote.choice()), _ -> new TreeSet<>());
        boolean added = alike.add(vote.voter());
        return added && alike.size() == everyone.size() / 2 + 1
                ? everyone.stream()
                        .filter(signer -> !alike.contains(signer.publicKey()))
                        .map(signer -> Verified.trusted(like(vote, signer)))
                        .toList()
                : List.of();
    }

    private static Vote like(Vote vote, Signer signer) {
        return new Vote(
                vote.height(),
                vote.round(),
                vote.phase(),
                vote.block(),
                vote.utxo(),
                signer.publicKey(),
                signer.sign(SignedBytes.vote(TestNetwork.CHAIN, vote)));
    }
}

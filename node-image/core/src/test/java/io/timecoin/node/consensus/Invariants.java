package io.timecoin.node.consensus;

import static io.timecoin.node.simulation.Violation.require;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.ConsensusVerifier;
import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.simulation.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the safety properties of every run (consensus.md, Guarantees). */
final class Invariants {
    private record Signing(int member, long height, int round, Object phase) {}

    private final TestNetwork network;
    private final Map<Long, Hash> decided = new HashMap<>();
    private final Set<MemberMessage> persisted = new HashSet<>();
    private final Map<Signing, Object> signed = new HashMap<>();

    Invariants(TestNetwork network) {
        this.network = network;
    }

    /** Returns the first block decided at the height. */
    Optional<Hash> decidedAt(long height) {
        return Optional.ofNullable(decided.get(height));
    }

    void decided(HeightContext context, Block block, CommitCertificate certificate) {
        Hash first = decided.computeIfAbsent(block.height(), height -> block.hash());
        require(first.equals(block.hash()), "two blocks are decided at height " + block.height());
        require(certificate.block().equals(block.hash()), "a certificate is of another block");
        require(
                new ConsensusVerifier(context, network.signatures).verify(certificate) instanceof Verification.Ok,
                "a certificate does not hold");
    }

    void persists(ConsensusRecord record) {
        persisted.addAll(record.votes());
        persisted.addAll(record.proposals());
    }

    /** Checks that an honest member sends a signed message only after persisting it, and never double-signs. */
    void sends(int member, MemberMessage message) {
        require(persisted.contains(message), "a message is sent before it is persisted");
        Object kind =
                switch (message) {
                    case Vote vote -> vote.phase();
                    case Proposal _ -> "proposal";
                    case CommitCertificate _ -> throw new Violation("nobody signs a certificate");
                };
        once(new Signing(member, message.height(), message.round(), kind), message);
    }

    private void once(Signing place, Object content) {
        require(signed.computeIfAbsent(place, p -> content).equals(content), "a member signs twice: " + place);
    }
}

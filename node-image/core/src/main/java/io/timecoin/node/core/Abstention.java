package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusStep;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.step.Step;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps a masternode whose consensus record is lost or stale from contradicting what its key has signed (consensus.md,
 * Blocks).
 *
 * <p>Who signed at height h had committed h − 1, so a quorum had committed h − 2. Having heard from a quorum and
 * fetched what it proved, a node whose key has signed lately abstains from as many heights above. A key that nobody has
 * seen for {@link NodeStatus.Chain#RECENT} blocks signs at once: a new masternode, most likely, which others may need.
 */
final class Abstention {
    /** A key may have signed so many heights above the highest that a quorum knows of. */
    static final int HEIGHTS = 2;

    private final LocalChain chain;
    private final PublicKey key;

    private final Step<NodeEffect> step;

    /** Whether the store told what the key had signed when the node started, or a recovery has made that irrelevant. */
    private boolean hasRecord;

    private Optional<ConsensusRecord> newest;
    private OptionalLong through = OptionalLong.empty();

    /** The last height at which the key approves no payments; 0 for none. Stored, because signing resumes earlier. */
    private long approvesAbove;

    Abstention(LocalChain chain, PublicKey key, StoredChain found, Step<NodeEffect> step) {
        this.chain = chain;
        this.key = key;
        this.hasRecord = found.record().isPresent();
        this.newest = found.record();
        this.approvesAbove = found.finality().abstainsThrough();
        this.step = step;
        chain.recentCertificates().forEach(this::checkRecordAgainst);
    }

    /**
     * A signature above the record shows that the disk was put back from a snapshot, which is as good as lost. A crash
     * cannot cause one, because the record is synced before anything is sent.
     */
    void checkRecordAgainst(CommitCertificate certificate) {
        boolean isAboveRecord =
                newest.filter(record -> record.height() < certificate.height()).isPresent();
        if (isAboveRecord && certificate.round() != RecoveryId.ROUND && hasSigned(certificate)) {
            hasRecord = false;
        }
    }

    /** Stores what the key has signed at the height being decided. */
    void keep(ConsensusRecord record) {
        newest = Optional.of(record);
        step.add(new Write.KeepRecord(record.toBytes()));
    }

    /** The stored record, if it is of the height above the head. */
    Optional<ConsensusRecord> record() {
        return newest.filter(found -> found.height() == chain.height() + 1);
    }

    /** Whether the store holds every vote and lock of the key, and the blocks below them. */
    boolean isIntact() {
        return signedAbove().isEmpty() && allowsApprovals(chain.height());
    }

    /** The key has signed the recovery that led to the head, and nothing in the new set: it has nothing to contradict. */
    void recovered() {
        hasRecord = true;
        through = OptionalLong.empty();
        approvesAbove = 0;
        step.add(new Write.Abstain(0));
        keep(
                new ConsensusRecord(
                        chain.height(),
                        0,
                        ConsensusStep.COMMIT,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    private Optional<ConsensusRecord> signedAbove() {
        return newest.filter(found -> found.height() > chain.height() + 1);
    }

    /** Whether a quorum of the members must say how far their chains go before a height may begin. */
    boolean needsQuorum() {
        return !hasRecord && through.isEmpty() && chain.members().contains(key);
    }

    /** Whether the key may sign at a height that begins now; called when nothing is left to fetch. */
    boolean allows(long height) {
        if (hasRecord) {
            // A node whose blocks were reset only follows, up to the height at which its key signed
            // last: a record of a lower height would take the place of that one.
            return signedAbove().isEmpty();
        }
        if (through.isEmpty()) {
            through = OptionalLong.of(hasSignedLately() ? chain.height() + HEIGHTS : 0);
            if (through.getAsLong() > 0) {
                approvesAbove = through.getAsLong() + NodeStatus.Chain.RECENT;
                step.add(new Write.Abstain(approvesAbove));
            }
        }
        return height > through.getAsLong();
    }

    /** The last height at which the key does not sign, while that is still to come. */
    OptionalLong silentThrough() {
        if (signedAbove().isPresent()) {
            return OptionalLong.of(signedAbove().get().height() - 1);
        }
        return through.isPresent() && through.getAsLong() > chain.height()
                ? through
                : OptionalLong.empty();
    }

    /**
     * Whether the key may approve transactions, or say what it has approved. Where the locks of its earlier approvals
     * may be lost, it waits until blocks have carried what they helped to certify. A masternode that left before it
     * signed anything has no record either, and the others need its word.
     */
    boolean allowsApprovals(long height) {
        if (approvesAbove > 0 && height <= approvesAbove) {
            return false;
        }
        return hasRecord
                || through.isPresent()
                || (!chain.members().contains(key) && !hasSignedLately());
    }

    private boolean hasSignedLately() {
        return chain.recentCertificates().stream().anyMatch(this::hasSigned);
    }

    private boolean hasSigned(CommitCertificate certificate) {
        return certificate.signatures().stream().map(CommitSignature::voter).anyMatch(key::equals);
    }
}

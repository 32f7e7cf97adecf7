package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import java.util.List;
import java.util.Optional;

/** Reads committed blocks. Implementations read from disk or memory and do not block on anything else. */
@FunctionalInterface
public interface BlockSource {
    /** Returns the block at a height with its certificate; empty above the head and for negative heights. */
    Optional<CertifiedBlock> block(long height);

    /** Returns the lowest height above genesis from which all blocks are stored. */
    default long lowest() {
        return 1;
    }

    /** Returns a block's commit certificate, even if the block was pruned. */
    default Optional<CommitCertificate> certificate(long height) {
        return block(height).map(CertifiedBlock::certificate);
    }

    /**
     * Returns the heights of the blocks that changed the membership, in ascending order.
     *
     * @param above the exclusive lower bound
     */
    default List<Long> membershipChanges(long above, int limit) {
        return List.of();
    }

    /**
     * Returns those of the {@link #membershipChanges} whose blocks are not stored. Releases before 1.5.0 pruned them.
     */
    default List<Long> lostChanges() {
        return List.of();
    }
}

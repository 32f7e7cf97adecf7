package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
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
}

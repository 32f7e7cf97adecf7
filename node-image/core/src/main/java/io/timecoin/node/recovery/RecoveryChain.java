package io.timecoin.node.recovery;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import java.util.List;
import java.util.Optional;

/** The read-only view of the node's chain that a recovery needs. */
public interface RecoveryChain {

    /** The height of the head. */
    long height();

    /** A committed block; empty above the head, and for a pruned one. */
    Optional<CertifiedBlock> block(long height);

    /** The masternodes after the head. */
    Membership membership();

    /** Returns the UTXO digest after each of these blocks on top of the head; empty if they spend a missing output. */
    Optional<List<Hash>> digestsAfter(List<Block> blocks);
}

package io.timecoin.node.certificate.commit;

import io.timecoin.node.chain.Block;

/** A committed block with its commit certificate. The genesis block's certificate has no signatures. */
public record CertifiedBlock(Block block, CommitCertificate certificate) {
    public long height() {
        return block.height();
    }
}

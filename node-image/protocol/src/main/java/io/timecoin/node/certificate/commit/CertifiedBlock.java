package io.timecoin.node.certificate.commit;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.List;

/** A committed block with its commit certificate. The genesis block's certificate has no signatures. */
public record CertifiedBlock(Block block, CommitCertificate certificate) {
    /** Returns the genesis block, which needs no signatures because the configuration pins its hash. */
    public static CertifiedBlock genesis(Genesis genesis) {
        ChainState state = ChainState.genesis(genesis);
        return new CertifiedBlock(
                genesis.block(), new CommitCertificate(0, 0, state.hash(), state.utxo().digest(), List.of()));
    }

    public long height() {
        return block.height();
    }

    /** Returns the size in bytes of the block's binary form and of the certificate's keys and signatures. */
    public long size() {
        return Bincode.size(block) + (long) certificate.signatures().size() * (PublicKey.LENGTH + Signature.LENGTH);
    }
}

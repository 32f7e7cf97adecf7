package io.timecoin.node.certificate.recovery;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.List;

/**
 * A surviving voter's precommits for the blocks of a {@link RecoveryRecord} (recovery.md, Steps). The precommits of all
 * survivors together replace the quorum in those blocks' certificates.
 *
 * @param precommits one per block of the record, lowest first
 */
public record RecoverySignature(PublicKey signer, List<Precommit> precommits) {

    public RecoverySignature {
        precommits = List.copyOf(precommits);
    }

    /**
     * A precommit in {@link io.timecoin.node.certificate.commit.RecoveryId#ROUND}.
     *
     * @param utxo the UTXO digest after the block
     */
    public record Precommit(Hash utxo, Signature signature) {}

    /** Serializes the signature with the encoding of protocol.md, Types. */
    public Bytes toBytes() {
        BincodeWriter out = new BincodeWriter().raw(signer.bytes());
        return out.list(precommits, vote -> out.raw(vote.utxo().bytes()).raw(vote.signature().bytes())).toBytes();
    }

    /**
     * Deserializes the output of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if the input is malformed
     */
    public static RecoverySignature fromBytes(Bytes image) {
        return BincodeReader.readAll(
                image,
                in ->
                        new RecoverySignature(
                                in.publicKey(),
                                in.list(
                                        Hash.LENGTH + Signature.LENGTH,
                                        () -> new Precommit(in.hash(), in.signature()))));
    }
}

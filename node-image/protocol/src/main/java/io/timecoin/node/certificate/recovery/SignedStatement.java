package io.timecoin.node.certificate.recovery;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;

/** A signed recovery statement. By signing it, the author commits to stop voting and approving. */
public record SignedStatement(Statement statement, Signature signature) {

    /** Whether the statement's author signed it for this chain. */
    public boolean holds(Hash chainId, SignatureVerifier signatures) {
        return signatures.verify(statement.author(), statement.signedBytes(chainId), signature);
    }

    /** Serializes the signed statement with the encoding of protocol.md, Types. */
    public Bytes toBytes() {
        return StatementCodec.write(out -> out.signed(this));
    }

    /**
     * Deserializes the output of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if the input is malformed
     */
    public static SignedStatement fromBytes(Bytes image) {
        return StatementCodec.read(image, StatementCodec.Reader::signed);
    }
}

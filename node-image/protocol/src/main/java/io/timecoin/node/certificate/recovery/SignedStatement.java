package io.timecoin.node.certificate.recovery;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;

/** A statement whose author has stopped voting and approving. */
public record SignedStatement(Statement statement, Signature signature) {

    /** Whether the statement's author signed it for this chain. */
    public boolean holds(Hash chainId, SignatureVerifier signatures) {
        return signatures.verify(statement.author(), statement.signedBytes(chainId), signature);
    }

    /** The binary form, in the manner of protocol.md, Types. */
    public Bytes toBytes() {
        return StatementCodec.write(out -> out.signed(this));
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static SignedStatement fromBytes(Bytes image) {
        return StatementCodec.read(image, StatementCodec.Reader::signed);
    }
}

package io.timecoin.node.crypto;

/** Deterministic Ed25519 keys. */
public final class TestKeys {
    private TestKeys() {}

    /** A signer whose key is derived from the name. */
    public static Signer signer(String name) {
        return new Ed25519().signer(Sha256.hash(Bytes.utf8(name)).bytes());
    }
}

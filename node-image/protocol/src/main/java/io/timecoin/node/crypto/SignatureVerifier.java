package io.timecoin.node.crypto;

/** Verifies signatures. The simulator implements it with a keyed hash instead of Ed25519. */
@FunctionalInterface
public interface SignatureVerifier {
    /** Whether the signature is valid for this key and message. Never throws. */
    boolean verify(PublicKey key, Bytes message, Signature signature);

    /** Hints that {@link #verify} will soon be called with these arguments, so that another thread can start on it. */
    default void expect(PublicKey key, Bytes message, Signature signature) {}

    /** Whether the key is canonical, on the curve and not of small order. Check untrusted keys before using them. */
    default boolean isTrustworthy(PublicKey key) {
        return PublicKeys.check(key) == PublicKeys.Fault.NONE;
    }
}

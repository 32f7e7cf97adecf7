package io.timecoin.node.crypto;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256, the only hash function of the protocol (protocol.md, Types). */
public final class Sha256 {
    private static final PerThread<MessageDigest> DIGEST = new PerThread<>(Sha256::newDigest);

    private Sha256() {}

    /** Returns the digest of the concatenated parts. */
    public static Hash hash(Bytes... parts) {
        MessageDigest digest = DIGEST.get();
        for (Bytes part : parts) {
            part.addTo(digest);
        }
        return new Hash(Bytes.wrap(digest.digest()));
    }

    /** Returns the digest of the first bytes of an array. */
    public static Hash hashFirst(int length, byte[] bytes) {
        MessageDigest digest = DIGEST.get();
        digest.update(bytes, 0, length);
        return new Hash(Bytes.wrap(digest.digest()));
    }

    /** An incremental SHA-256 computation. */
    public static final class Running {
        private final MessageDigest digest = newDigest();

        public Running add(Bytes part) {
            part.addTo(digest);
            return this;
        }

        /** Returns the digest of all parts added so far, and resets it. */
        public Hash end() {
            return new Hash(Bytes.wrap(digest.digest()));
        }
    }

    /** Returns a digest for streams, which take a {@link MessageDigest}. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}

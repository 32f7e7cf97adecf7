package io.timecoin.node.crypto;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Expands a hash into pseudorandom bytes: the AES-256-CTR key stream, with the hash as the key and an initial counter
 * of 2. Not thread-safe.
 *
 * <p>The implementation uses AES-GCM with a zero nonce, which yields the same stream, because the native crypto
 * provider has no plain CTR mode.
 */
public final class KeyStream {
    private static final GCMParameterSpec ZERO_NONCE = new GCMParameterSpec(128, new byte[12]);
    private static final int TAG_BYTES = 16;

    private final Cipher cipher;
    private final byte[] zeros;

    /** The ciphertext for {@link #key}, followed by the unused GCM tag. */
    private final byte[] encrypted;

    /** A view of the ciphertext without the tag. */
    private final LongBuffer words;

    private final long[] stream;

    private Optional<Hash> key = Optional.empty();

    /**
     * @param length of every stream, in bytes: a multiple of 8
     */
    public KeyStream(int length) {
        zeros = new byte[length];
        stream = new long[length / Long.BYTES];
        encrypted = new byte[length + TAG_BYTES];
        words = ByteBuffer.wrap(encrypted, 0, length).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }

    /** Returns the stream for a key as little-endian 64-bit words. The next call overwrites the array. */
    public long[] of(Hash next) {
        // GCM refuses to encrypt twice in a row with the same key and nonce.
        if (key.isEmpty() || !key.get().equals(next)) {
            encryptZeros(next);
            key = Optional.of(next);
        }
        words.get(0, stream);
        return stream;
    }

    private void encryptZeros(Hash next) {
        try {
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(next.bytes().toArray(), "AES"), ZERO_NONCE);
            cipher.doFinal(zeros, 0, zeros.length, encrypted, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a hash is a key of AES-256", e);
        }
    }
}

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
 * Stretches hashes to many bytes that nobody can tell from random ones: the key stream of AES-256 in counter mode, with the
 * hash as the key and the number 2 as the first counter. For use by one thread.
 *
 * <p>AES-GCM with a nonce of zeros has this very stream, and it is asked for that: the native crypto provider has no counter
 * mode alone.
 */
public final class KeyStream {
    private static final GCMParameterSpec ZERO_NONCE = new GCMParameterSpec(128, new byte[12]);
    private static final int TAG_BYTES = 16;

    private final Cipher cipher;
    private final byte[] zeros;

    /** What {@link #key} gave, and a tag that is not needed. */
    private final byte[] encrypted;

    /** The part of it that is the stream. */
    private final LongBuffer words;

    private final long[] stream;

    private Optional<Hash> key = Optional.empty();

    /** @param length of every stream, in bytes: a multiple of 8 */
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

    /** The stream of a key, always the same: eight bytes in each word, little-endian. The next call overwrites it. */
    public long[] of(Hash next) {
        // A cipher refuses to encrypt twice in a row with one key and nonce.
        if (key.isEmpty() || !key.get().equals(next)) {
            encryptZeros(next);
            key = Optional.of(next);
        }
        words.get(0, stream);
        return stream;
    }

    private void encryptZeros(Hash next) {
        try {
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(next.bytes().toArray(), "AES"),
                    ZERO_NONCE);
            cipher.doFinal(zeros, 0, zeros.length, encrypted, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a hash is a key of AES-256", e);
        }
    }
}

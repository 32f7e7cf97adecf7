package io.timecoin.node.crypto;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes Ed25519 private keys. An embedded public key must match the secret, which detects a corrupt file.
 * PKCS#8 is parsed here because Java ignores the embedded public key.
 */
final class PrivateKeyEncoding {
    /** The PKCS#8 bytes that precede the 32-byte Ed25519 key (RFC 8410, section 7). */
    private static final Bytes PKCS8_PREFIX = Bytes.fromHex("302e020100300506032b657004220420");

    /** 1.3.101.112 (RFC 8410, section 3). */
    private static final Bytes ED25519_IDENTIFIER = Bytes.fromHex("06032b6570");

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;

    /** The tag of the public key in PKCS#8 version 2 (RFC 5958); some programs wrap it once more. */
    private static final int PUBLIC_KEY = 0x81;

    private static final int WRAPPED_PUBLIC_KEY = 0xa1;

    private static final Bytes OPENSSH_MAGIC = Bytes.utf8("openssh-key-v1\0");
    private static final Bytes OPENSSH_ED25519 = Bytes.utf8("ssh-ed25519");
    private static final Bytes OPENSSH_PLAIN = Bytes.utf8("none");

    private PrivateKeyEncoding() {}

    static Bytes toPkcs8(Bytes seed) {
        return PKCS8_PREFIX.concat(seed);
    }

    static Bytes ofPkcs8(Bytes encoding) {
        try {
            ByteBuffer key = element(ByteBuffer.wrap(encoding.toArray()), SEQUENCE);
            element(key, INTEGER);
            if (!Bytes.of(element(key, SEQUENCE)).equals(ED25519_IDENTIFIER)) {
                throw notEd25519();
            }
            Bytes seed = Bytes.of(element(element(key, OCTET_STRING), OCTET_STRING));
            while (key.hasRemaining()) {
                int tag = Byte.toUnsignedInt(key.get(key.position()));
                Bytes value = Bytes.of(element(key, tag));
                if (tag == PUBLIC_KEY || tag == WRAPPED_PUBLIC_KEY) {
                    int start = Math.max(0, value.length() - PublicKey.LENGTH);
                    requireMatchingPublicKey(seed, value.slice(start, value.length()));
                }
            }
            return requireSeedLength(seed);
        } catch (BufferUnderflowException e) {
            throw notEd25519();
        }
    }

    /** Reads the content of the next DER element. */
    private static ByteBuffer element(ByteBuffer from, int tag) {
        if (Byte.toUnsignedInt(from.get()) != tag) {
            throw notEd25519();
        }
        int length = Byte.toUnsignedInt(from.get());
        if (length > Byte.MAX_VALUE) {
            int bytes = length - Byte.MAX_VALUE - 1;
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = length << Byte.SIZE | Byte.toUnsignedInt(from.get());
            }
        }
        return next(from, length);
    }

    /** Parses the OpenSSH key format (PROTOCOL.key): length-prefixed fields, with the public key first. */
    static Bytes ofOpenSsh(Bytes encoding) {
        if (!encoding.startsWith(OPENSSH_MAGIC)) {
            throw notEd25519();
        }
        try {
            ByteBuffer key = ByteBuffer.wrap(encoding.toArray()).position(OPENSSH_MAGIC.length());
            if (!part(key).equals(OPENSSH_PLAIN)) {
                throw new IllegalArgumentException(
                        "the key is encrypted, and no passphrase can be entered when a"
                                + " masternode starts; `ssh-keygen -p -N '' -f FILE` decrypts it");
            }
            part(key);
            part(key);
            int keys = key.getInt();
            part(key);
            ByteBuffer secret = ByteBuffer.wrap(part(key).toArray());
            int check = secret.getInt();
            if (keys != 1 || secret.getInt() != check || !part(secret).equals(OPENSSH_ED25519)) {
                throw notEd25519();
            }
            Bytes publicKey = part(secret);
            return requireMatchingPublicKey(part(secret).slice(0, Ed25519.SEED_LENGTH), publicKey);
        } catch (BufferUnderflowException e) {
            throw notEd25519();
        }
    }

    private static Bytes part(ByteBuffer from) {
        return Bytes.of(next(from, from.getInt()));
    }

    private static ByteBuffer next(ByteBuffer from, int length) {
        if (length < 0 || length > from.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer part = from.slice(from.position(), length);
        from.position(from.position() + length);
        return part;
    }

    /** Returns the seed after checking that the public key matches it. */
    static Bytes requireMatchingPublicKey(Bytes seed, Bytes publicKey) {
        if (!Ed25519.publicKey(requireSeedLength(seed)).bytes().equals(publicKey)) {
            throw new IllegalArgumentException(
                    "the public key in it belongs to another private key: it was changed or damaged");
        }
        return seed;
    }

    private static Bytes requireSeedLength(Bytes seed) {
        if (seed.length() != Ed25519.SEED_LENGTH) {
            throw notEd25519();
        }
        return seed;
    }

    static IllegalArgumentException notEd25519() {
        return new IllegalArgumentException(
                "not an Ed25519 key; create one with `time-node keys generate` or `openssl genpkey"
                        + " -algorithm ed25519`");
    }
}

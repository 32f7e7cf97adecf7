package io.timecoin.operator.platform;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.crypto.PublicKey;
import java.security.SecureRandom;

/**
 * Holds the Ed25519 key pair that identifies a masternode.
 *
 * @param pem the private key, PKCS#8 as {@code openssl genpkey -algorithm ed25519} writes it
 */
public record MasternodeKey(String pem, PublicKey publicKey) {
    /** Generates a key with {@link SecureRandom}. */
    public static MasternodeKey generate() {
        byte[] random = new byte[Ed25519.SEED_LENGTH];
        new SecureRandom().nextBytes(random);
        return of(Bytes.of(random));
    }

    /**
     * Parses a user-supplied key in any format that {@link PrivateKeyText} supports.
     *
     * @throws IllegalArgumentException if it is not an unencrypted Ed25519 key
     */
    public static MasternodeKey parse(String text) {
        return of(PrivateKeyText.parse(text));
    }

    private static MasternodeKey of(Bytes seed) {
        return new MasternodeKey(PrivateKeyText.format(seed), new Ed25519().signer(seed).publicKey());
    }

    /** Returns the secret 32-byte seed of the key pair. */
    public Bytes seed() {
        return PrivateKeyText.parse(pem);
    }

    /** Omits the private key, because records end up in logs. */
    @Override
    public String toString() {
        return "key of " + publicKey;
    }
}

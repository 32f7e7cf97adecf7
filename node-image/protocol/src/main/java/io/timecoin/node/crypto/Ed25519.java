package io.timecoin.node.crypto;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Ed25519 (RFC 8032, pure): Amazon Corretto Crypto Provider alone signs and verifies. Safe for use by several
 * threads.
 *
 * <p>Libraries, and builds of one library for different machines, disagree on signatures at the edges,
 * and a chain must not: {@link SignatureForm} has the rule.
 *
 * <p>The provider is not registered with the platform; keys reach it in their standard encodings.
 */
public final class Ed25519 implements SignatureVerifier {
    /** Length in bytes of the secret that a key pair is made of. */
    public static final int SEED_LENGTH = 32;

    private static final String SIGNATURE_ALGORITHM = "Ed25519";

    private static final String KEY_ALGORITHM = "EdDSA";

    /** Keys that stay read in each thread: those of the largest set of voters, and of frequent payers. */
    static final int KEPT_KEYS = 256;

    /** What stands before the key in X.509. */
    private static final Bytes X509_PREFIX = Bytes.fromHex("302a300506032b6570032100");

    private final AmazonCorrettoCryptoProvider provider;

    /** Verifiers by the key that they have read, the one that was used last at the end. */
    private final PerThread<SequencedMap<PublicKey, java.security.Signature>> verifiers =
            new PerThread<>(LinkedHashMap::new);

    /**
     * Loads the provider and tries it once, so that later a failure can only mean a bad signature.
     *
     * @throws IllegalStateException if the provider does not work here
     */
    public Ed25519() {
        provider = new AmazonCorrettoCryptoProvider();
        if (provider.getLoadingError() != null) {
            throw new IllegalStateException(
                    "Amazon Corretto Crypto Provider has no library for this machine",
                    provider.getLoadingError());
        }
        Bytes message = Bytes.utf8("self-test");
        Signer signer = signer(Bytes.of(new byte[SEED_LENGTH]));
        if (!verify(signer.publicKey(), message, signer.sign(message))) {
            throw new IllegalStateException(
                    "Amazon Corretto Crypto Provider refuses its own signature");
        }
    }

    /** Checks the form, then the equation without cofactor, as the reference does. */
    @Override
    public boolean verify(PublicKey key, Bytes message, Signature signature) {
        if (!SignatureForm.isCanonical(key, signature)) {
            return false;
        }
        SequencedMap<PublicKey, java.security.Signature> kept = verifiers.get();
        try {
            // A verifier that throws is in an unknown state, and is not put back.
            java.security.Signature verifier = kept.remove(key);
            if (verifier == null) {
                verifier =
                        kept.size() < KEPT_KEYS ? newSignature() : kept.pollFirstEntry().getValue();
                verifier.initVerify(new EncodedPublicKey(key));
            }
            verifier.update(message.toArray());
            boolean holds = verifier.verify(signature.bytes().toArray());
            kept.put(key, verifier);
            return holds;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * The signer of a key pair.
     *
     * @param seed {@link #SEED_LENGTH} secret bytes; fresh random ones make a new key pair
     */
    public Signer signer(Bytes seed) {
        if (seed.length() != SEED_LENGTH) {
            throw new IllegalArgumentException(
                    "a seed has " + SEED_LENGTH + " bytes, not " + seed.length());
        }
        return new SeedSigner(publicKey(seed), new EncodedPrivateKey(seed));
    }

    /** Java gives the public key of a secret only where it makes both: out of randomness, which is the seed here. */
    static PublicKey publicKey(Bytes seed) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(SIGNATURE_ALGORITHM, "SunEC");
            generator.initialize(NamedParameterSpec.ED25519, new SeedAsRandom(seed));
            Bytes encoded = Bytes.of(generator.generateKeyPair().getPublic().getEncoded());
            return new PublicKey(encoded.slice(X509_PREFIX.length(), encoded.length()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform lacks Ed25519", e);
        }
    }

    private java.security.Signature newSignature() {
        try {
            return java.security.Signature.getInstance(SIGNATURE_ALGORITHM, provider);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the crypto provider lacks Ed25519", e);
        }
    }

    private final class SeedSigner implements Signer {
        private final PublicKey publicKey;

        /** Kept, for the provider takes as long to read a key as to sign. */
        private final java.security.Signature signer;

        private SeedSigner(PublicKey publicKey, PrivateKey privateKey) {
            this.publicKey = publicKey;
            try {
                signer = newSignature();
                signer.initSign(privateKey);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("the crypto provider refuses a key", e);
            }
        }

        @Override
        public PublicKey publicKey() {
            return publicKey;
        }

        @Override
        public synchronized Signature sign(Bytes message) {
            try {
                signer.update(message.toArray());
                return new Signature(Bytes.of(signer.sign()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("the crypto provider cannot sign", e);
            }
        }
    }

    private static final class SeedAsRandom extends SecureRandom {
        private static final long serialVersionUID = 1;

        private final byte[] seed;

        private SeedAsRandom(Bytes seed) {
            this.seed = seed.toArray();
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(seed, 0, bytes, 0, bytes.length);
        }
    }

    /** A key as the provider takes it from anyone: by its encoding. */
    private interface EncodedKey extends Key {
        @Override
        default String getAlgorithm() {
            return KEY_ALGORITHM;
        }
    }

    private record EncodedPublicKey(PublicKey key) implements EncodedKey, java.security.PublicKey {
        @Override
        public String getFormat() {
            return "X.509";
        }

        @Override
        public byte[] getEncoded() {
            return X509_PREFIX.concat(key.bytes()).toArray();
        }
    }

    private record EncodedPrivateKey(Bytes seed) implements EncodedKey, PrivateKey {
        @Override
        public String getFormat() {
            return "PKCS#8";
        }

        @Override
        public byte[] getEncoded() {
            return PrivateKeyEncoding.toPkcs8(seed).toArray();
        }

        /** Without the secret. */
        @Override
        public String toString() {
            return "EncodedPrivateKey";
        }
    }
}

package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Derives a wallet's keys from its seed with SLIP-0010 for Ed25519, where every step is hardened. Key i is {@code
 * m/44'/coin'/0'/0'/i'}, with the standard coin type 1 on testnet and {@value #TIME} on mainnet.
 */
final class KeyDerivation {
    /** The mainnet coin type: "TIME" in ASCII. No registered coin uses it. */
    static final int TIME = 0x54494d45;

    private static final int TEST = 1;
    private static final int PURPOSE = 44;
    private static final int HARDENED = 0x8000_0000;
    private static final int HALF = 32;

    private KeyDerivation() {}

    /** The Ed25519 seed of key {@code index} of a wallet. */
    static Bytes key(Bytes seed, NetworkType network, int index) {
        return secret(child(account(seed, network), index));
    }

    /**
     * Returns the addresses from index {@code from}, inclusive, to {@code to}, exclusive. A scan needs thousands, and
     * Bouncy Castle computes a public key several times faster than creating a signer does.
     */
    static List<Address> addresses(Bytes seed, NetworkType network, int from, int to) {
        byte[] account = account(seed, network);
        return IntStream.range(from, to)
                .parallel()
                .mapToObj(index -> Address.of(publicKey(secret(child(account, index))), network))
                .toList();
    }

    private static PublicKey publicKey(Bytes secret) {
        byte[] key = new byte[Ed25519.PUBLIC_KEY_SIZE];
        Ed25519.generatePublicKey(secret.toArray(), 0, key, 0);
        return new PublicKey(Bytes.of(key));
    }

    /** The key at a path of hardened steps. */
    static Bytes derive(Bytes seed, int... path) {
        return secret(node(seed, path));
    }

    /** The parent of all keys of a wallet. */
    private static byte[] account(Bytes seed, NetworkType network) {
        int coin =
                switch (network) {
                    case MAINNET -> TIME;
                    case TESTNET -> TEST;
                };
        return node(seed, PURPOSE, coin, 0, 0);
    }

    private static byte[] node(Bytes seed, int... path) {
        byte[] node = hmac("ed25519 seed".getBytes(StandardCharsets.UTF_8), seed.toArray());
        for (int step : path) {
            node = child(node, step);
        }
        return node;
    }

    private static byte[] child(byte[] node, int step) {
        ByteBuffer data =
                ByteBuffer.allocate(1 + HALF + Integer.BYTES).put((byte) 0).put(node, 0, HALF).putInt(step | HARDENED);
        return hmac(Arrays.copyOfRange(node, HALF, 2 * HALF), data.array());
    }

    private static Bytes secret(byte[] node) {
        return Bytes.of(Arrays.copyOf(node, HALF));
    }

    private static byte[] hmac(byte[] key, byte[] message) {
        try {
            Mac mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA512", e);
        }
    }
}

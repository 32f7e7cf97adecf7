package io.timecoin.node.peers.handshake;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.wire.NodeHello;

/**
 * Signals encryption support with a marker in the last bytes of the nonce, as in TLS 1.3 (RFC 8446 §4.1.3). Every
 * version signs both nonces, so an on-path attacker cannot strip the offer unnoticed. Older versions and reference
 * nodes treat it as an ordinary nonce.
 */
public final class EncryptionOffer {
    private static final Bytes MARKER = Bytes.utf8("TIME-TLS");

    /** Number of bytes that remain random, ample to rule out a collision. */
    private static final int RANDOM_BYTES = NodeHello.NONCE_LENGTH - MARKER.length();

    private EncryptionOffer() {}

    /** Returns the nonce with the marker, or unchanged if encryption is off. */
    public static Bytes addTo(Bytes nonce, Encryption encryption) {
        return encryption.isOffered() ? nonce.slice(0, RANDOM_BYTES).concat(MARKER) : nonce;
    }

    static boolean isPresentIn(Bytes nonce) {
        return nonce.slice(RANDOM_BYTES, NodeHello.NONCE_LENGTH).equals(MARKER);
    }
}

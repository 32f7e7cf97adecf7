package io.timecoin.node.wire;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;

/**
 * A masternode's signed announcement of its current address and rule set (protocol.md, Connections). It is sent only to
 * peers that announced {@link Capability#NOTICES} or requested relay of the author's messages.
 *
 * @param number sequence number, greater than that of the author's earlier notices
 * @param address {@code host:port} at which the author is reachable, or empty
 * @param rules the highest rule set that the author signals
 */
public record MemberNotice(PublicKey author, long number, String address, int rules, Signature signature)
        implements Message {
    private static final Bytes DOMAIN = Bytes.utf8("TIME member notice/1\n");

    /** Creates and signs a notice for this chain. */
    public static MemberNotice sign(Hash chainId, long number, String address, int rules, Signer author) {
        return new MemberNotice(
                author.publicKey(), number, address, rules, author.sign(signedBytes(chainId, number, address, rules)));
    }

    /** Whether the author's signature is valid for this chain. */
    public boolean hasValidSignature(Hash chainId, SignatureVerifier signatures) {
        return signatures.verify(author, signedBytes(chainId, number, address, rules), signature);
    }

    private static Bytes signedBytes(Hash chainId, long number, String address, int rules) {
        return Sha256.hash(
                        DOMAIN, chainId.bytes(), LittleEndian.u64(number), LittleEndian.u32(rules), Bytes.utf8(address))
                .bytes();
    }
}

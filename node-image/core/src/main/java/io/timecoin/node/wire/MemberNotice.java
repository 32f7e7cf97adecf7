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
 * What a masternode says of itself that may change while it runs (protocol.md, Connections). It goes only to peers that
 * announced {@link Capability#NOTICES}, or that asked for what its author signs.
 *
 * @param number larger than that of the author's notices before
 * @param address {@code host:port} where it is reached, or empty
 * @param rules the highest number of rules that it agrees to
 */
public record MemberNotice(
        PublicKey author, long number, String address, int rules, Signature signature)
        implements Message {
    private static final Bytes DOMAIN = Bytes.utf8("TIME member notice/1\n");

    /** The notice of a masternode of this chain. */
    public static MemberNotice sign(
            Hash chainId, long number, String address, int rules, Signer author) {
        return new MemberNotice(
                author.publicKey(),
                number,
                address,
                rules,
                author.sign(signedBytes(chainId, number, address, rules)));
    }

    /** Whether its author has signed it for this chain. */
    public boolean holds(Hash chainId, SignatureVerifier signatures) {
        return signatures.verify(author, signedBytes(chainId, number, address, rules), signature);
    }

    private static Bytes signedBytes(Hash chainId, long number, String address, int rules) {
        return Sha256.hash(
                        DOMAIN,
                        chainId.bytes(),
                        LittleEndian.u64(number),
                        LittleEndian.u32(rules),
                        Bytes.utf8(address))
                .bytes();
    }
}

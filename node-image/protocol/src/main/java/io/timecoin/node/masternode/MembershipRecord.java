package io.timecoin.node.masternode;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An output script that registers or deregisters a masternode (membership.md). It is one line of text, so that users
 * can read it and so can protocol v1 nodes, which treat scripts as text.
 *
 * <p>The masternode signs it; otherwise anyone could register someone else's key with their own reward address. The
 * signature covers the chain ID and the transaction's first input, which can be spent only once, so a record cannot be
 * replayed.
 */
public sealed interface MembershipRecord {
    /** Maximum script length in bytes. */
    int MAX_LENGTH = 512;

    /**
     * Registers a masternode. The output locks its collateral, and spending it deregisters the masternode.
     *
     * @param owner the address that may spend the output
     * @param proof the masternode's signature
     */
    record Join(Member member, Address owner, Signature proof) implements MembershipRecord {
        @Override
        public PublicKey key() {
            return member.publicKey();
        }

        @Override
        public Address owner(NetworkType network) {
            return owner;
        }

        @Override
        public String content() {
            return content(member, owner);
        }

        private static String content(Member member, Address owner) {
            return String.join(
                    " ",
                    PREFIX + "join",
                    member.publicKey().toHex(),
                    member.tier().wireName(),
                    member.rewardAddress(),
                    owner.toString(),
                    member.name());
        }
    }

    /**
     * Deregisters a masternode. Its owner can still spend any collateral.
     *
     * @param proof the masternode's signature
     */
    record Leave(PublicKey key, Signature proof) implements MembershipRecord {
        @Override
        public Address owner(NetworkType network) {
            return Address.of(key, network);
        }

        @Override
        public String content() {
            return content(key);
        }

        private static String content(PublicKey key) {
            return PREFIX + "leave " + key.toHex();
        }
    }

    /** The prefix of every membership script. No address starts with it. */
    String PREFIX = "masternode/1 ";

    /** Valid masternode names. They are restricted because they appear in logs and metrics. */
    Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    Bytes DOMAIN = Bytes.utf8("TIME masternode/1\n");

    /** The masternode's key. */
    PublicKey key();

    /** The masternode's signature. */
    Signature proof();

    /** Returns the address that may spend the record's output. */
    Address owner(NetworkType network);

    /** The text that is signed. */
    String content();

    /** The script of the output. */
    default Bytes toScript() {
        return Bytes.utf8(content() + " " + proof().toHex());
    }

    /**
     * Returns the bytes that the masternode signs.
     *
     * @param firstInput the first output that the transaction spends
     */
    default Bytes signedBytes(Hash chainId, OutPoint firstInput) {
        return signedBytes(content(), chainId, firstInput);
    }

    /** Signs a registration for a transaction whose first input is {@code firstInput}. */
    static Join join(Member member, Address owner, Hash chainId, OutPoint firstInput, Signer masternode) {
        Bytes message = signedBytes(Join.content(member, owner), chainId, firstInput);
        return new Join(member, owner, masternode.sign(message));
    }

    /** Signs a deregistration for a transaction whose first input is {@code firstInput}. */
    static Leave leave(Hash chainId, OutPoint firstInput, Signer masternode) {
        PublicKey key = masternode.publicKey();
        return new Leave(key, masternode.sign(signedBytes(Leave.content(key), chainId, firstInput)));
    }

    /** Parses a script, or returns empty unless it is a canonical record for this network. */
    static Optional<MembershipRecord> parse(Bytes script, NetworkType network) {
        // Every record holds a key in hex, which is longer than any address.
        if (script.length() <= Address.MAX_LENGTH
                || script.length() > MAX_LENGTH
                || !script.startsWith(Bytes.utf8(PREFIX))) {
            return Optional.empty();
        }
        try {
            return read(script.toUtf8().split(" ", -1), network).filter(record -> record.toScript().equals(script));
        } catch (IllegalArgumentException notARecord) {
            // A script may hold arbitrary bytes. A malformed record is just an unspendable output.
            return Optional.empty();
        }
    }

    private static Optional<MembershipRecord> read(String[] words, NetworkType network) {
        return switch (words.length) {
            case 4 -> Optional.of(new Leave(PublicKey.fromHex(words[2]), Signature.fromHex(words[3])));
            case 8 -> Optional.of(join(words)).filter(join -> isOf(join, network));
            default -> Optional.empty();
        };
    }

    private static MembershipRecord join(String[] words) {
        Member member =
                new Member(PublicKey.fromHex(words[2]), MasternodeTier.fromWireName(words[3]), words[4], words[6]);
        return new Join(member, Address.parse(words[5]), Signature.fromHex(words[7]));
    }

    private static boolean isOf(MembershipRecord record, NetworkType network) {
        return record instanceof Join(Member member, Address owner, _)
                && owner.network() == network
                && Address.parse(member.rewardAddress()).network() == network
                && NAME.matcher(member.name()).matches();
    }

    private static Bytes signedBytes(String content, Hash chainId, OutPoint firstInput) {
        return Sha256.hash(DOMAIN, chainId.bytes(), Bincode.encode(firstInput), Bytes.utf8(content)).bytes();
    }
}

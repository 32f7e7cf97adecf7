package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * A payment address: a hash of the owner's public key (protocol.md, Keys).
 *
 * @param payload the first 20 bytes of the key's SHA-256
 */
public record Address(NetworkType network, Bytes payload) {
    private static final String PREFIX = "TIME";
    private static final int PAYLOAD_BYTES = 20;
    private static final int CHECKSUM_BYTES = 4;
    private static final List<NetworkType> NETWORKS = List.of(NetworkType.values());

    /** Maximum length in characters. A few addresses have 37. */
    public static final int MAX_LENGTH = 38;

    public Address {
        if (payload.length() != PAYLOAD_BYTES) {
            throw new IllegalArgumentException("an address holds " + PAYLOAD_BYTES + " bytes, not " + payload.length());
        }
    }

    /** Returns the address of a public key. */
    public static Address of(PublicKey key, NetworkType network) {
        return new Address(network, Sha256.hash(key.bytes()).bytes().slice(0, PAYLOAD_BYTES));
    }

    /**
     * Parses an address of either network. Checks the prefix, network digit, Base58 encoding, length and checksum, and
     * accepts only the canonical form.
     *
     * @throws IllegalArgumentException with the reason
     */
    public static Address parse(String text) {
        if (text.length() > MAX_LENGTH || !text.startsWith(PREFIX)) {
            throw new IllegalArgumentException(
                    "an address starts with " + PREFIX + " and has at most " + MAX_LENGTH + " characters");
        }
        NetworkType network = network(text);
        Bytes content = Base58.decode(text.substring(PREFIX.length() + 1));
        if (content.length() != PAYLOAD_BYTES + CHECKSUM_BYTES) {
            throw new IllegalArgumentException("the address is too short or too long");
        }
        Address address = new Address(network, content.slice(0, PAYLOAD_BYTES));
        if (!address.content().equals(content)) {
            throw new IllegalArgumentException("the checksum of the address does not match");
        }
        return address;
    }

    /** Like {@link #parse}, but returns empty for an invalid address. */
    static Optional<Address> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static NetworkType network(String text) {
        for (NetworkType network : NETWORKS) {
            if (text.length() > PREFIX.length() && text.charAt(PREFIX.length()) == network.addressDigit()) {
                return network;
            }
        }
        throw new IllegalArgumentException("the digit after " + PREFIX + " must be 0 for testnet or 1 for mainnet");
    }

    /** The payload and its checksum. */
    private Bytes content() {
        Hash twice = Sha256.hash(Sha256.hash(payload).bytes());
        return payload.concat(twice.bytes().slice(0, CHECKSUM_BYTES));
    }

    /** Returns the text form, which users see and output scripts contain. */
    @Override
    public String toString() {
        return PREFIX + network.addressDigit() + Base58.encode(content());
    }
}

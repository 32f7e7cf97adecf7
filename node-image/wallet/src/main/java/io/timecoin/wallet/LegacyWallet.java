package io.timecoin.wallet;

import io.timecoin.node.chain.BincodeException;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.wallet.WalletException.Reason;
import java.util.Optional;

/**
 * The reference node's unencrypted single-key wallet, {@code time-wallet.dat} (wallet-reference.md, Restoring).
 *
 * @param seed the key's 32 secret bytes
 * @param createdAt seconds since 1970
 */
public record LegacyWallet(NetworkType network, Bytes seed, String address, long createdAt, Optional<String> label) {
    private static final int VERSION = 1;

    /**
     * Parses the content of a file.
     *
     * @throws WalletException if the format is wrong, or its secret, public key and address do not match
     */
    public static LegacyWallet parse(Bytes image) throws WalletException {
        try {
            return check(new BincodeReader(image));
        } catch (BincodeException e) {
            throw new WalletException(Reason.DAMAGED, "not a time-wallet.dat: " + e.getMessage(), e);
        }
    }

    private static LegacyWallet check(BincodeReader in) throws WalletException {
        int version = in.u32();
        int network = in.u32();
        Bytes seed = in.raw(Ed25519.SEED_LENGTH);
        Bytes publicKey = in.raw(Ed25519.SEED_LENGTH);
        String address = in.text();
        long createdAt = in.u64();
        Optional<String> label = in.bool() ? Optional.of(in.text()) : Optional.empty();
        in.end();
        if (version != VERSION || network < 0 || network > 1) {
            throw new WalletException(
                    Reason.DAMAGED,
                    "not a time-wallet.dat of version 1: it says version %d, network %d".formatted(version, network));
        }
        NetworkType type = network == 0 ? NetworkType.MAINNET : NetworkType.TESTNET;
        OwnedKey key = OwnedKey.of(seed);
        if (!key.publicKey().bytes().equals(publicKey) || !key.address(type).toString().equals(address)) {
            throw new WalletException(
                    Reason.DAMAGED,
                    "the secret, the public key and the address of this time-wallet.dat do not" + " match");
        }
        return new LegacyWallet(type, seed, address, createdAt, label);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "LegacyWallet(" + address + ")";
    }
}

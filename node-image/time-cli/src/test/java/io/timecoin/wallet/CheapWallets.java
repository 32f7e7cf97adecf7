package io.timecoin.wallet;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Wallet files that open quickly. Each command derives the key again, which takes half a second at the default cost.
 */
public final class CheapWallets {
    private static final WalletCipher.Cost COST = new WalletCipher.Cost(64, 1);

    private CheapWallets() {}

    /** Writes a new file. Its header holds the cost, so commands open it like any other. */
    public static void create(Path file, Wallet wallet, String passphrase) throws IOException {
        try {
            WalletFile.create(file, wallet, passphrase.toCharArray(), COST).close();
        } catch (WalletException e) {
            throw new IOException("cannot create the wallet " + file, e);
        }
    }
}

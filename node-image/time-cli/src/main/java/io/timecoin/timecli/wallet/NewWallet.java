package io.timecoin.timecli.wallet;

import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Genesis;
import io.timecoin.timecli.wallet.session.WalletOptions;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.util.Arrays;

/** Writes a new wallet file and prints its first address. */
final class NewWallet {
    private NewWallet() {}

    static WalletFile store(
            CliContext context, WalletOptions options, Genesis genesis, Wallet wallet)
            throws WalletException, IOException {
        // Before the file exists: if keys cannot be derived here, no wallet may remain whose phrase
        // was never shown.
        String address = wallet.addresses(0, 1).getFirst().toString();
        char[] passphrase = options.newPassphrase(context.terminal());
        try {
            WalletFile file = WalletFile.create(options.file(context), wallet, passphrase);
            context.terminal()
                    .printErr(
                            "wallet "
                                    + options.file(context)
                                    + " for the network "
                                    + genesis.network()
                                    + "; its first address:");
            context.terminal().print(address);
            if (context.terminal().outFailed()) {
                context.terminal()
                        .printErr(address + " (the wallet was created; do not create it again)");
            }
            return file;
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }
}

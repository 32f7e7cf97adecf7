package io.timecoin.timecli.wallet;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.WalletFile;
import picocli.CommandLine.Command;

/** Prints the recovery phrase. */
@Command(
        name = "words",
        description = "Shows the recovery phrase. Anyone who sees it can spend the wallet's coins.")
final class MnemonicDisplay extends WalletSubcommand {

    MnemonicDisplay(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            context.terminal().print(file.wallet().mnemonic().words());
        }
        return ExitCode.OK.number();
    }
}

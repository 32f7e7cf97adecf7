package io.timecoin.timecli.wallet;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.wallet.session.WalletOptions;
import io.timecoin.wallet.WalletFile;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the recovery phrase. */
@Command(
        name = "words",
        mixinStandardHelpOptions = true,
        description = "Shows the recovery phrase. Anyone who sees it can spend the wallet's coins.")
final class MnemonicDisplay implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final WalletOptions wallet = new WalletOptions();

    MnemonicDisplay(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            context.terminal().print(file.wallet().mnemonic().words());
        }
        return ExitCode.OK.number();
    }
}

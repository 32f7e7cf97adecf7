package io.timecoin.timecli.wallet;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.WalletFile;
import java.util.List;
import picocli.CommandLine.Command;

/** Prints the recovery phrase. */
@Command(name = "words", description = "Shows the recovery phrase. Anyone who sees it can spend the wallet's coins.")
final class MnemonicDisplay extends WalletSubcommand {

    MnemonicDisplay(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            Mnemonic mnemonic = file.wallet().mnemonic();
            List<String> lines = context.terminal().interactive() ? PhraseRows.of(mnemonic) : List.of(mnemonic.words());
            lines.forEach(context.terminal()::print);
        }
        return ExitCode.OK.number();
    }
}

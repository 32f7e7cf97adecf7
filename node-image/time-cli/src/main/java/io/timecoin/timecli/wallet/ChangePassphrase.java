package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.wallet.session.WalletOptions;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.WalletFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Re-encrypts the wallet with a new passphrase. */
@Command(
        name = "change-passphrase",
        description = "Encrypts the wallet file under a new passphrase. Existing copies still open with the old one.")
final class ChangePassphrase extends WalletSubcommand {

    @Option(
            names = "--new-passphrase-file",
            paramLabel = "FILE",
            description =
                    "A file whose first line is the new passphrase; its second, if --passphrase-file names the same file. Default: a prompt.")
    private Optional<Path> source = Optional.empty();

    ChangePassphrase(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        if (source.isEmpty() && context.terminal().prompter().isEmpty()) {
            throw CommandException.badInput("no new passphrase: give --new-passphrase-file, or run this in a terminal");
        }
        try (WalletFile file = wallet.open(context)) {
            char[] passphrase =
                    source.isPresent()
                            ? wallet.newPassphraseIn(source.get())
                            : WalletOptions.promptTwice(context.terminal());
            beforeSaving("keep both passphrases until time-cli wallet addresses has opened the wallet with one");
            try {
                file.changePassphrase(passphrase);
            } finally {
                Arrays.fill(passphrase, '\0');
            }
        }
        context.terminal().printErr("the passphrase was changed");
        return ExitCode.OK.number();
    }
}

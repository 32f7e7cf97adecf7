package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.timecli.option.InputFile;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.LegacyWallet;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Imports a private key into the wallet. */
@Command(
        name = "import",
        description =
                "Imports a private key, such as a masternode's, or a time-wallet.dat from "
                        + "timed. The recovery phrase does not restore imported keys.")
final class ImportKey extends WalletSubcommand {

    /** The version prefix of a time-wallet.dat, which no text file starts with. */
    private static final Bytes LEGACY_VERSION = Bytes.fromHex("01000000");

    @Parameters(paramLabel = "FILE", description = "The key file.")
    private Path source = Path.of("");

    ImportKey(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            Bytes seed = seed(file.wallet());
            file.update(content -> content.withImported(seed));
            context.terminal().print(OwnedKey.of(seed).address(file.wallet().network()).toString());
        }
        return ExitCode.OK.number();
    }

    private Bytes seed(Wallet into) throws IOException, WalletException {
        Bytes content = Bytes.of(InputFile.bytes(source));
        if (!content.startsWith(LEGACY_VERSION)) {
            String text = InputFile.text(source);
            return CommandException.validate(
                    source + " is not a time-wallet.dat, and ", () -> PrivateKeyText.parse(text));
        }
        LegacyWallet legacy = LegacyWallet.parse(content);
        if (legacy.network() != into.network()) {
            throw CommandException.badInput(
                    source
                            + " holds a key for "
                            + legacy.network().wireName()
                            + ", but this wallet is for "
                            + into.network().wireName());
        }
        return legacy.seed();
    }
}

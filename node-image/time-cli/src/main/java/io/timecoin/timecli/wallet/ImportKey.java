package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputFile;
import io.timecoin.cli.Plural;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.text.TextDecoder;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.LegacyWallet;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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

    @Parameters(paramLabel = "FILE", description = "The key file, or a folder whose *.pem files are all imported.")
    private Path source = Path.of("");

    ImportKey(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        List<Path> sources = sources();
        try (WalletFile file = wallet.open(context)) {
            List<Bytes> seeds = new ArrayList<>();
            for (Path key : sources) {
                seeds.add(seed(key, file.wallet()));
            }
            int before = file.wallet().imported().size();
            beforeSaving();
            for (Bytes seed : seeds) {
                file.update(content -> content.withImported(seed));
                context.terminal().print(OwnedKey.of(seed).address(file.wallet().network()).toString());
            }
            int added = file.wallet().imported().size() - before;
            context.terminal()
                    .printErr(
                            added == 0
                                    ? "the wallet has these keys already"
                                    : "imported %s. The recovery phrase does not restore imported keys, so back up %s; time-cli wallet balance includes their coins"
                                            .formatted(Plural.of(added, "key"), wallet.file(context)));
        }
        return ExitCode.OK.number();
    }

    private List<Path> sources() throws IOException {
        InputFile.refuseSecretInPlaceOf(source, "key");
        if (!Files.isDirectory(source)) {
            return List.of(source);
        }
        try (Stream<Path> files = Files.list(source)) {
            List<Path> keys = files.filter(file -> file.toString().endsWith(".pem")).sorted().toList();
            if (keys.isEmpty()) {
                throw CommandException.notFound("the folder " + source + " has no key file named *.pem");
            }
            return keys;
        }
    }

    private static Bytes seed(Path source, Wallet into) throws IOException, WalletException {
        Bytes content = Bytes.of(InputFile.bytes(source));
        if (!content.startsWith(LEGACY_VERSION)) {
            // The file may be a pipe, which can be read only once.
            String text = CommandException.validate(source + ": ", () -> TextDecoder.decode(content.toArray()));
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

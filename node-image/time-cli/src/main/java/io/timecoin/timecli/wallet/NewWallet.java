package io.timecoin.timecli.wallet;

import io.timecoin.api.text.PathText;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Genesis;
import io.timecoin.timecli.wallet.session.WalletOptions;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Holds the passphrase of a new wallet, writes its file and prints its first address. */
final class NewWallet implements AutoCloseable {
    private final CliContext context;
    private final Path file;
    private final char[] passphrase;

    /** Asks for the passphrase, unless an option or the variable gives it. */
    NewWallet(CliContext context, WalletOptions options) throws WalletException, IOException {
        this.context = context;
        file = options.file(context);
        passphrase = options.newPassphrase(context.terminal());
    }

    /** Refuses what can be refused before the user types anything. */
    static void check(CliContext context, WalletOptions options) throws WalletException, IOException {
        context.terminal().onInterrupt("no wallet was created");
        Path file = options.file(context);
        Optional<String> mistake = PathText.mistakeInNew(file);
        if (mistake.isPresent()) {
            throw CommandException.badInput(
                    "the wallet's path \"%s\" %s; give the full path with -w FILE or in TIME_WALLET"
                            .formatted(file, mistake.get()));
        }
        try {
            WalletFile.requireAbsent(file);
        } catch (WalletException e) {
            throw new WalletException(
                    e.reason(), e.getMessage() + ". Name another file with -w FILE, or move this one away", e);
        }
        Optional<Path> folder =
                Stream.iterate(file.toAbsolutePath().getParent(), Objects::nonNull, Path::getParent)
                        .filter(Files::exists)
                        .findFirst();
        if (folder.isPresent() && !Files.isSymbolicLink(file) && !Files.isWritable(folder.get())) {
            throw new AccessDeniedException(folder.get().toString());
        }
        options.checkNewPassphraseSource(context.terminal());
    }

    void store(Genesis genesis, Wallet wallet) throws WalletException, IOException {
        // Before the file exists: if keys cannot be derived here, no wallet may remain whose phrase
        // was never shown.
        String address = wallet.addresses(0, 1).getFirst().toString();
        context.terminal()
                .onInterrupt(
                        "the wallet "
                                + file
                                + " may have been created; if so, time-cli wallet words shows its recovery phrase");
        WalletFile.create(file, wallet, passphrase).close();
        context.terminal()
                .printErr("wallet " + file + " for the network " + genesis.network() + "; its first address:");
        context.terminal().print(address);
        if (context.terminal().outFailed()) {
            context.terminal().printErr(address + " (the wallet was created; do not create it again)");
        }
    }

    @Override
    public void close() {
        Arrays.fill(passphrase, '\0');
    }
}

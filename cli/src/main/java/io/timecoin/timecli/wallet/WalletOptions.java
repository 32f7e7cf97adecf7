package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timecli.option.GivenFile;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/** Defines the options that select a wallet file and the source of its passphrase. */
public final class WalletOptions {
    /** Prompt for a possibly garbled passphrase; see {@link WalletFile#open(Path, char[], BooleanSupplier)}. */
    private static final String AGAIN = "Repeat the passphrase to re-encrypt the wallet: ";

    private static final Duration RETRY_EVERY = Duration.ofMillis(50);

    @Option(
            names = {"-w", "--wallet"},
            paramLabel = "FILE",
            defaultValue = "${env:TIME_WALLET}",
            description =
                    "The wallet file. Default: TIME_WALLET, or $XDG_DATA_HOME/time-cli/wallet.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "A file whose first line is the passphrase. Default: TIME_WALLET_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    /** Returns the path of the wallet file. */
    Path file(Machine machine) {
        return file.orElseGet(
                () -> machine.directories().dataHome().resolve("time-cli").resolve("wallet"));
    }

    /** Opens the wallet, and waits for as long as another program has it open. */
    public WalletFile open(Machine machine)
            throws WalletException, IOException, InterruptedException {
        Optional<char[]> given = given();
        char[] passphrase = given.orElseGet(() -> ask("Passphrase: "));
        try {
            WalletFile opened =
                    openWhenFree(
                            machine,
                            passphrase,
                            () -> given.isPresent() || Arrays.equals(passphrase, ask(AGAIN)));
            if (opened.renewed()) {
                machine.terminal()
                        .say(
                                file(machine)
                                        + " was encrypted under this passphrase in another encoding;"
                                        + " it has been re-encrypted, and now opens in any locale");
            }
            return opened;
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private WalletFile openWhenFree(Machine machine, char[] passphrase, BooleanSupplier certain)
            throws WalletException, IOException, InterruptedException {
        for (boolean first = true; ; first = false) {
            try {
                return WalletFile.open(file(machine), passphrase, certain);
            } catch (WalletException e) {
                if (e.reason() != WalletException.Reason.IN_USE) {
                    throw e;
                }
            }
            if (first) {
                machine.terminal()
                        .say("waiting for another program that has " + file(machine) + " open");
            }
            Thread.sleep(RETRY_EVERY);
        }
    }

    /** Returns a new wallet's passphrase; a prompt asks for it twice. */
    char[] newPassphrase() throws IOException {
        Optional<char[]> given = given();
        return given.isPresent() ? given.get() : askTwice();
    }

    static char[] askTwice() {
        char[] once = ask("New passphrase: ");
        char[] again = ask("Repeat the passphrase: ");
        if (!Arrays.equals(once, again)) {
            throw CommandException.badInput("the two passphrases differ; nothing was changed");
        }
        return once;
    }

    private Optional<char[]> given() throws IOException {
        return passphraseFile.isPresent()
                ? Optional.of(firstLine(passphraseFile.get()))
                : PassphraseVariable.read().map(String::toCharArray);
    }

    static char[] firstLine(Path file) throws IOException {
        return GivenFile.text(file).lines().findFirst().orElse("").toCharArray();
    }

    private static char[] ask(String prompt) {
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readPassword(prompt))
                .orElseThrow(() ->
                        CommandException.badInput(
                                "no passphrase: give --passphrase-file, set "
                                        + PassphraseVariable.NAME
                                        + ", or run this in a terminal"));
    }
}

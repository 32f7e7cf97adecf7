package io.timecoin.timecli.wallet.session;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputFile;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/** Defines the options that select a wallet file and the source of its passphrase. */
public final class WalletOptions {
    /** Prompt for a possibly garbled passphrase; see {@link WalletFile#open(Path, char[], BooleanSupplier)}. */
    private static final String REPEAT_PROMPT = "Repeat the passphrase to re-encrypt the wallet: ";

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

    @Option(
            names = {"-w", "--wallet"},
            paramLabel = "FILE",
            defaultValue = "${env:TIME_WALLET}",
            description = "The wallet file. Default: TIME_WALLET, or $XDG_DATA_HOME/time-cli/wallet.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "A file whose first line is the passphrase. Default: TIME_WALLET_PASSPHRASE, or a prompt.")
    private Optional<Path> passphraseFile = Optional.empty();

    /** The file may be a pipe, which can be read only once. */
    private Optional<List<String>> linesOfFile = Optional.empty();

    /** Returns the path of the wallet file. */
    public Path file(CliContext context) {
        return file.orElseGet(() -> context.directories().dataHome().resolve("time-cli").resolve("wallet"));
    }

    /** Opens the wallet, and waits for as long as another program has it open. */
    public WalletFile open(CliContext context) throws WalletException, IOException, InterruptedException {
        return open(context, Optional.empty());
    }

    /**
     * Opens the wallet, and waits while another program has it open.
     *
     * @param longestWait empty for no limit
     */
    public WalletFile open(CliContext context, Optional<Duration> longestWait)
            throws WalletException, IOException, InterruptedException {
        context.terminal().onInterrupt("nothing was sent or changed");
        Optional<char[]> given = given();
        if (given.isEmpty()) {
            WalletFile.requirePresent(file(context));
        }
        char[] passphrase =
                given.orElseGet(() -> prompt(context.terminal(), "Wallet " + file(context) + "\nPassphrase: "));
        try {
            WalletFile opened =
                    openWhenFree(
                            context,
                            longestWait,
                            passphrase,
                            () ->
                                    given.isPresent()
                                            || Arrays.equals(passphrase, prompt(context.terminal(), REPEAT_PROMPT)));
            if (opened.renewed()) {
                context.terminal()
                        .printErr(
                                file(context)
                                        + " was encrypted under this passphrase in another encoding;"
                                        + " it has been re-encrypted, and now opens in any locale");
            }
            return opened;
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private WalletFile openWhenFree(
            CliContext context, Optional<Duration> longestWait, char[] passphrase, BooleanSupplier certain)
            throws WalletException, IOException, InterruptedException {
        Instant deadline = longestWait.map(context.clock().instant()::plus).orElse(Instant.MAX);
        for (boolean first = true; ; first = false) {
            try {
                return WalletFile.open(file(context), passphrase, certain);
            } catch (WalletException e) {
                if (e.reason() != WalletException.Reason.IN_USE) {
                    throw e;
                }
            }
            if (!context.clock().instant().isBefore(deadline)) {
                throw new WalletException(
                        WalletException.Reason.IN_USE,
                        "another program has had %s open for all of --timeout; nothing was sent. Run the command again later"
                                .formatted(file(context)));
            }
            if (first) {
                context.terminal().printErr("waiting for another program that has " + file(context) + " open");
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /** Returns a new wallet's passphrase; a prompt asks for it twice. */
    public char[] newPassphrase(Terminal terminal) throws WalletException, IOException {
        Optional<char[]> given = given();
        return given.isPresent() ? given.get() : promptTwice(terminal);
    }

    /** Checks that a given passphrase will do for a new wallet, or else that there is a terminal to ask at. */
    public void checkNewPassphraseSource(Terminal terminal) throws WalletException, IOException {
        Optional<char[]> given = given();
        if (given.isPresent()) {
            WalletFile.checkNewPassphrase(given.get());
        } else if (terminal.prompter().isEmpty()) {
            throw noPassphrase(terminal);
        }
    }

    public static char[] promptTwice(Terminal terminal) throws WalletException {
        char[] once = prompt(terminal, "New passphrase: ");
        WalletFile.checkNewPassphrase(once);
        char[] again = prompt(terminal, "Repeat the passphrase: ");
        if (!Arrays.equals(once, again)) {
            throw CommandException.badInput("the two passphrases differ; nothing was changed");
        }
        return once;
    }

    /** Whether the passphrase comes from a prompt, so that a user is known to be at the terminal. */
    public boolean isPassphraseTyped() throws IOException {
        return passphraseFile.isEmpty() && PassphraseVariable.read().isEmpty();
    }

    private Optional<char[]> given() throws IOException {
        if (passphraseFile.isEmpty()) {
            return PassphraseVariable.read().map(String::toCharArray);
        }
        return Optional.of(firstOf(linesOfFile()));
    }

    /** Whether {@code --passphrase-file} names this file or stream, by whichever path. */
    public boolean readsPassphraseFrom(Path other) throws IOException {
        return passphraseFile.isPresent()
                && Files.exists(passphraseFile.get())
                && Files.exists(other)
                && Files.isSameFile(passphraseFile.get(), other);
    }

    /** Reads a new passphrase: the file's first line, or its second if the first is the current passphrase. */
    public char[] newPassphraseIn(Path source) throws IOException {
        if (!readsPassphraseFrom(source)) {
            return firstOf(lines(source));
        }
        List<String> both = linesOfFile();
        CommandException.require(
                both.size() > 1,
                "%s has the current passphrase in its first line, and needs the new one in its second; nothing was changed"
                        .formatted(source));
        return both.get(1).toCharArray();
    }

    private List<String> linesOfFile() throws IOException {
        if (linesOfFile.isEmpty()) {
            linesOfFile = Optional.of(lines(passphraseFile.orElseThrow()));
        }
        return linesOfFile.get();
    }

    private static List<String> lines(Path file) throws IOException {
        return InputFile.secret(file, "passphrase").lines().toList();
    }

    private static char[] firstOf(List<String> lines) {
        return lines.stream().findFirst().orElse("").toCharArray();
    }

    private static char[] prompt(Terminal terminal, String prompt) {
        try {
            return terminal.readSecret(prompt).orElseThrow(() -> noPassphrase(terminal));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CommandException noPassphrase(Terminal terminal) {
        String otherwise =
                terminal.prompter().isEmpty()
                        ? "run this in a terminal"
                        : "type it at the prompt, with the command in the foreground";
        return CommandException.badInput(
                "no passphrase: give --passphrase-file, set %s, or %s".formatted(PassphraseVariable.NAME, otherwise));
    }
}

package io.timecoin.timecli.wallet.payment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.Terminal;
import io.timecoin.timecli.option.JsonText;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.WalletOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Defines the options that all spending commands share: timeout, fee limit, dry run and confirmation. */
public final class SpendOptions {
    private static final int DEFAULT_TIMEOUT_SECONDS = 30;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "Longest wait for a quorum before signing, and for each transaction to become final. Default: "
                            + DEFAULT_TIMEOUT_SECONDS
                            + ", and for wallet merge two block intervals more. If given, it also limits the wait for a wallet that is in use.")
    private Optional<Integer> timeoutSeconds = Optional.empty();

    @Option(names = "--max-fee", paramLabel = "TIME", description = "Abort if the fee would be higher.")
    private Optional<String> maxFee = Optional.empty();

    @Option(names = "--dry-run", description = "Shows the amounts and the fee; signs and sends nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Does not ask before sending. It never asks with -o json, and with redirected input or output only if the passphrase was typed.")
    private boolean yes;

    public Duration timeout() {
        return timeoutWith(Duration.ZERO);
    }

    /** Returns {@code --timeout}, or empty if it was not given. */
    public Optional<Duration> givenTimeout() {
        return timeoutSeconds.map(Duration::ofSeconds);
    }

    /** Returns the given timeout, or else the default plus this much. */
    Duration timeoutWith(Duration extra) {
        return givenTimeout().orElse(extra.plusSeconds(DEFAULT_TIMEOUT_SECONDS));
    }

    boolean limitsFee() {
        return maxFee.isPresent();
    }

    /** Whether {@code --max-fee} allows a fee, in units of 10^-8 TIME. */
    boolean allows(long fee) {
        return fee <= mostFee();
    }

    private long mostFee() {
        return maxFee.map(InputParser::amount).orElse(Long.MAX_VALUE);
    }

    /** Whether {@link #approve} shows the cost, as a dry run or as a question. */
    boolean showsCost(Terminal terminal, OutputOption output, WalletOptions wallet) throws IOException {
        return dryRun || (!yes && output.isText() && (terminal.interactive() || wallet.isPassphraseTyped()));
    }

    public boolean isDryRun() {
        return dryRun;
    }

    /**
     * Checks the fee and shows the cost.
     *
     * @param fee units of 10^-8 TIME
     * @return false after a dry run
     * @throws CommandException if the fee is too high, or the user declines
     */
    public boolean approve(ObjectNode cost, long fee, Terminal terminal, OutputOption output, WalletOptions wallet)
            throws IOException {
        if (!allows(fee)) {
            throw CommandException.badInput(
                    "the fee would be %s TIME, and --max-fee allows %s; nothing was sent"
                            .formatted(Amounts.text(fee), Amounts.text(mostFee())));
        }
        if (dryRun) {
            output.print(terminal, cost);
            return false;
        }
        if (showsCost(terminal, output, wallet)) {
            // The cost is part of the question, because standard error may be redirected too.
            if (!terminal.confirm(String.join("\n", JsonText.lines(JsonText.withAlignedZeros(cost))) + "\nSend it?")) {
                throw CommandException.badInput("nothing was sent");
            }
        }
        return true;
    }
}

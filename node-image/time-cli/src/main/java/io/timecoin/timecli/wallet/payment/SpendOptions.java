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
    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "Longest wait for each transaction to become final. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 30;

    @Option(
            names = "--max-fee",
            paramLabel = "TIME",
            description = "Abort if the fee would be higher.")
    private Optional<String> maxFee = Optional.empty();

    @Option(
            names = "--dry-run",
            description = "Shows the amounts and the fee; signs and sends nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Does not ask before sending. It never asks with -o json, and with redirected input or output only if the passphrase was typed.")
    private boolean yes;

    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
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
    public boolean approve(
            ObjectNode cost, long fee, Terminal terminal, OutputOption output, WalletOptions wallet)
            throws IOException {
        long most = maxFee.map(InputParser::amount).orElse(Long.MAX_VALUE);
        if (fee > most) {
            throw CommandException.badInput(
                    "the fee would be %s TIME, and --max-fee allows %s; nothing was sent"
                            .formatted(Amounts.text(fee), Amounts.text(most)));
        }
        if (dryRun) {
            output.print(terminal, cost);
            return false;
        }
        if (!yes && output.isText() && (terminal.interactive() || wallet.isPassphraseTyped())) {
            // The cost is part of the question, because standard error may be redirected too.
            if (!terminal.confirm(String.join("\n", JsonText.lines(cost)) + "\nSend it?")) {
                throw CommandException.badInput("nothing was sent");
            }
        }
        return true;
    }
}

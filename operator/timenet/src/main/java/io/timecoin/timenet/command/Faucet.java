package io.timecoin.timenet.command;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.WalletException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet faucet}, which sends coins from a test network's funding key. */
@Command(
        name = "faucet",
        description =
                "Sends coins from a test network's funding key to an address, and waits for finality.")
final class Faucet extends NetworkCommand {
    private static final Duration FINALITY_TIMEOUT = Duration.ofSeconds(30);

    @Parameters(index = "0", paramLabel = "ADDRESS", description = "The recipient's address.")
    private String receiver = "";

    @Parameters(index = "1", paramLabel = "AMOUNT", description = "TIME, such as 100 or 12.5.")
    private String amount = "";

    Faucet(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws RpcException, InterruptedException {
        long units = InputParser.amount(amount);
        try (Funds funds = platform.network(network.name()).funds();
                Funds.Hold _ = funds.lock();
                RpcClient client = funds.client()) {
            GenesisFunds treasury = GenesisFunds.of(funds.key(), client);
            PendingSpend spend = prepare(treasury, receiver(treasury), units);
            return reportOutcome(treasury.send(spend, FINALITY_TIMEOUT, () -> printId(spend)));
        }
    }

    private void printId(PendingSpend spend) {
        context.terminal().print(spend.txid().toHex());
        if (context.terminal().outFailed()) {
            context.terminal()
                    .printErr("the payment was sent as " + spend.txid() + "; do not pay again");
        }
    }

    private static PendingSpend prepare(GenesisFunds treasury, Address to, long units)
            throws RpcException, InterruptedException {
        try {
            return treasury.prepare(List.of(to), units);
        } catch (WalletException e) {
            throw CommandException.failed("the faucet has insufficient funds: " + e.getMessage());
        }
    }

    private int reportOutcome(Optional<GenesisFunds.Finality> outcome) {
        if (outcome.isEmpty()) {
            context.terminal()
                    .printErr("sent, but not final after " + FINALITY_TIMEOUT.toSeconds() + " s");
            return ExitCode.TIMED_OUT.number();
        }
        GenesisFunds.Finality finality = outcome.get();
        context.terminal()
                .printErr(
                        "final in %s ms, certificate %s/%s"
                                .formatted(
                                        finality.millis(),
                                        finality.approvals(),
                                        finality.masternodes()));
        return ExitCode.OK.number();
    }

    private Address receiver(GenesisFunds treasury) {
        Address to = InputParser.address(receiver);
        if (to.network() != treasury.genesis().type()) {
            throw CommandException.badInput(to + " is an address of another network");
        }
        return to;
    }
}

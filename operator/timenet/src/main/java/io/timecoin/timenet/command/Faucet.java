package io.timecoin.timenet.command;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.platform.NetworkClient;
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
        description = "Sends coins from a test network's funding key to an address, and waits for finality.")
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
    protected int run(Target target) throws Exception {
        context.terminal().onInterrupt("nothing was sent");
        boolean isSwapped = isAddress(amount) && !isAddress(receiver);
        long units = InputParser.amount(isSwapped ? receiver : amount);
        NetworkClient paying = target.networkToChange();
        return new NetworkDiagnosis(context.terminal(), paying)
                .explain(() -> pay(target, paying, isSwapped ? amount : receiver, units));
    }

    private int pay(Target target, NetworkClient paying, String address, long units)
            throws RpcException, InterruptedException {
        try (Funds funds = paying.funds();
                Funds.Hold _ = funds.lock();
                RpcClient client = funds.client()) {
            GenesisFunds treasury = GenesisFunds.of(funds.key(), client);
            Address to = receiver(address, treasury);
            PendingSpend spend = prepare(treasury, to, units, paying);
            String advice = howToCheck(target, spend);
            context.terminal().onInterrupt("the payment may have been sent, and may still become final; " + advice);
            return reportOutcome(treasury.send(spend, FINALITY_TIMEOUT, () -> printId(spend)), advice);
        }
    }

    private void printId(PendingSpend spend) {
        context.terminal().print(spend.txid().toHex());
        if (context.terminal().outFailed()) {
            context.terminal().printErr("the payment was sent as " + spend.txid() + "; do not pay again");
        }
    }

    /** Tells an address, also a mistyped one, from an amount, so that they may come in either order. */
    private static boolean isAddress(String text) {
        return InputParser.token(text).matches("TIME\\w{25,}");
    }

    private static String howToCheck(Target target, PendingSpend spend) {
        return "before you repeat the command, check it with time-cli finality "
                + (target.isLocal() ? "" : "--rpc-url URL ")
                + spend.txid().toHex();
    }

    private static PendingSpend prepare(GenesisFunds treasury, Address to, long units, NetworkClient paying)
            throws RpcException, InterruptedException {
        try {
            return treasury.prepare(List.of(to), units);
        } catch (WalletException e) {
            throw CommandException.failed(
                    paying.desired().getSpec().chain().join() == null
                            ? "the faucet has insufficient funds: " + e.getMessage()
                            : "%s has joined another owner's chain, so it has no faucet; ask that owner for coins"
                                    .formatted(paying.name()));
        }
    }

    private int reportOutcome(Optional<GenesisFunds.Finality> outcome, String advice) {
        if (outcome.isEmpty()) {
            context.terminal()
                    .printErr("sent, but not final after %d s; %s".formatted(FINALITY_TIMEOUT.toSeconds(), advice));
            return ExitCode.TIMED_OUT.number();
        }
        GenesisFunds.Finality finality = outcome.get();
        context.terminal()
                .printErr(
                        "final in %s ms, certificate %s/%s"
                                .formatted(finality.millis(), finality.approvals(), finality.masternodes()));
        return ExitCode.OK.number();
    }

    private static Address receiver(String text, GenesisFunds treasury) {
        Address to = InputParser.address(text);
        if (to.network() != treasury.genesis().type()) {
            throw CommandException.badInput(to + " is an address of another network");
        }
        return to;
    }
}

package io.timecoin.timecli.wallet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.FinalityWatch;
import io.timecoin.cli.Typed;
import io.timecoin.cli.machine.Machine;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.operator.platform.NodeCoins;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.wallet.AddressBook;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.CoinSelection;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Payment;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.Spending;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Pays an address and waits until the payment is final. */
@Command(
        name = "send",
        aliases = "send-to-address",
        mixinStandardHelpOptions = true,
        description =
                "Pays an address and waits until the payment is final. What was signed is noted in"
                        + " the wallet before it is sent, and its coins are used for nothing else.")
public final class Send implements Callable<Integer> {
    private static final String EVERYTHING = "all";

    /** The code of JSON-RPC for a method that a node does not have, or does not serve. */
    private static final int METHOD_NOT_FOUND = -32_601;

    private final Machine machine;
    @Mixin private final WalletOptions wallet = new WalletOptions();
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();

    @Parameters(
            index = "0",
            paramLabel = "ADDRESS",
            description = "Who is paid: an address, or a link of time-cli request.")
    private String receiver = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "AMOUNT",
            description =
                    "TIME as an exact decimal, such as 12.5, or all. Default: what the link asks for.")
    private String amount = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Longest wait for finality. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = 30;

    @Option(
            names = "--max-fee",
            paramLabel = "TIME",
            description = "Sends nothing if the fee would be higher.")
    private Optional<String> maxFee = Optional.empty();

    @Option(
            names = "--dry-run",
            description = "Shows amount, fee, change and what is left; signs and sends nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Does not ask before it sends. Nobody is asked outside of a terminal, or with"
                            + " -o json.")
    private boolean yes;

    public Send(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws Exception {
        PaymentRequest request = PaymentRequest.parse(receiver);
        Optional<Long> units = units(request);
        Address to = request.to();
        Optional<Long> mostFee = maxFee.map(Typed::amount);
        try (WalletFile file = wallet.open(machine);
                RpcClient client = node.client(machine, file.wallet())) {
            NetworkIdentity.of(client).require(file.wallet());
            if (to.network() != file.wallet().network()) {
                throw CommandException.badInput(
                        to + " is an address of the " + to.network().wireName());
            }
            if (!dryRun) {
                new Submission(client).settle(file);
            }
            Quote quote = quote(file.wallet(), client, to, units);
            mostFee.ifPresent(quote::requireFee);
            if (dryRun) {
                output.print(machine.terminal(), quote.toJson(file.wallet().book()));
                return ExitCode.OK.number();
            }
            confirm(quote, file.wallet().book());
            Payment payment = quote.payment();
            PendingSpend spend = sign(file.wallet(), payment, to);
            Optional<FinalityWatch.Outcome> outcome =
                    new Delivery(client, file).deliver(spend, Duration.ofSeconds(timeoutSeconds));
            return tell(outcome, spend, payment);
        }
    }

    /** Nothing for all that there is. */
    private Optional<Long> units(PaymentRequest request) {
        if (amount.isBlank()) {
            return Optional.of(
                    request.amount()
                            .orElseThrow(() ->
                                    CommandException.badInput(
                                            "say how much to send: TIME, such as 12.5, or all")));
        }
        Optional<Long> given =
                amount.strip().equalsIgnoreCase(EVERYTHING)
                        ? Optional.empty()
                        : Optional.of(Typed.amount(amount));
        if (request.amount().isPresent() && !request.amount().equals(given)) {
            throw CommandException.badInput(
                    "the link asks for "
                            + Amounts.text(request.amount().get())
                            + " TIME: leave the amount out, or give the address alone");
        }
        return given;
    }

    private void confirm(Quote quote, AddressBook book) throws IOException {
        if (yes || !output.isText() || !machine.terminal().interactive()) {
            return;
        }
        OutputOption.lines(quote.toJson(book)).forEach(machine.terminal()::say);
        if (!machine.terminal().agrees("Send it?")) {
            throw CommandException.badInput("nothing was sent");
        }
    }

    private static Quote quote(Wallet wallet, RpcClient client, Address to, Optional<Long> units)
            throws WalletException, RpcException, InterruptedException {
        List<Coin> free =
                new NodeCoins(client)
                        .of(wallet.keys().keySet()).stream()
                                .filter(coin -> !wallet.reserved().contains(coin.outpoint()))
                                .toList();
        Payment payment =
                units.isPresent()
                        ? CoinSelection.pay(free, units.get(), rules(client))
                        : CoinSelection.payAll(free);
        long before = free.stream().mapToLong(Coin::value).sum();
        long away = wallet.keys().containsKey(to) ? 0 : payment.amount();
        return new Quote(to, payment, before - away - payment.fee());
    }

    /** The fee of the first rules is enough on any chain, so they stand in where a node does not tell. */
    private static RuleSet rules(RpcClient client) throws RpcException, InterruptedException {
        try {
            return RuleSet.of(client.call("getrules").path("inForce").asInt())
                    .orElse(RuleSet.FIRST);
        } catch (RpcException e) {
            if (e.code() != METHOD_NOT_FOUND) {
                throw e;
            }
            return RuleSet.FIRST;
        }
    }

    private PendingSpend sign(Wallet content, Payment payment, Address to) {
        Map<Address, OwnedKey> keys = content.keys();
        return Spending.sign(
                content.chainId(),
                payment,
                to,
                payment.coins().getFirst().owner(),
                owner -> Objects.requireNonNull(keys.get(owner), "a coin of ours").signer(),
                machine.clock().instant());
    }

    private int tell(Optional<FinalityWatch.Outcome> outcome, PendingSpend spend, Payment payment) {
        ObjectNode result =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("txid", spend.txid().toHex())
                        .put("amount", Amounts.decimal(payment.amount()))
                        .put("fee", Amounts.decimal(payment.fee()))
                        .put("final", outcome.isPresent());
        if (outcome.isPresent()) {
            result.put("millis", outcome.get().millis())
                    .put("approvals", outcome.get().approvals())
                    .put("masternodes", outcome.get().masternodes());
        }
        if (output.isText()) {
            machine.terminal().print(spend.txid().toHex());
            machine.terminal().say(sentence(outcome, payment));
        } else {
            output.print(machine.terminal(), result);
        }
        return (outcome.isPresent() ? ExitCode.OK : ExitCode.TIMED_OUT).number();
    }

    private String sentence(Optional<FinalityWatch.Outcome> outcome, Payment payment) {
        return outcome.map(reached ->
                        reached.sentence() + "; fee " + Amounts.text(payment.fee()) + " TIME")
                .orElseGet(() ->
                        "sent, and not final after "
                                + timeoutSeconds
                                + " s; it is noted as pending: time-cli wallet resend sends it"
                                + " again");
    }
}

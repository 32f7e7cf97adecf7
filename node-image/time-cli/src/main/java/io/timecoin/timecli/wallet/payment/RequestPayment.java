package io.timecoin.timecli.wallet.payment;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.WalletFile;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a payment link and its QR code. */
@Command(
        name = "request",
        description = "Creates a payment link, and in a terminal a QR code. Pay it with time-cli send LINK.")
public final class RequestPayment extends WalletSubcommand {
    @Mixin private final OutputOption output = new OutputOption();

    @Parameters(
            arity = "0..1",
            paramLabel = "AMOUNT",
            description = "TIME as an exact decimal, such as 12.5. Default: the payer chooses.")
    private Optional<String> amount = Optional.empty();

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "The receiving address. Default: the wallet's first.")
    private Optional<String> address = Optional.empty();

    public RequestPayment(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Optional<Long> units = amount.map(RequestPayment::payable);
        Optional<Address> chosen = address.map(InputParser::address);
        try (WalletFile file = wallet.open(context)) {
            PaymentRequest request = new PaymentRequest(receiver(file.wallet().keys().keySet(), chosen), units);
            if (output.isText()) {
                showCode(request.link());
                context.terminal().print(request.link());
            } else {
                ObjectNode json =
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("link", request.link())
                                .put("address", request.to().toString())
                                .put("amount", units.map(Amounts::decimal).orElse(null));
                output.print(context.terminal(), json);
            }
        }
        return ExitCode.OK.number();
    }

    /** Prints the QR code, if the terminal is interactive and its charset has the block characters. */
    private void showCode(String link) {
        Terminal terminal = context.terminal();
        if (terminal.interactive() && terminal.err().charset().newEncoder().canEncode(QrCode.HALVES)) {
            QrCode.lines(link).forEach(terminal::printErr);
        }
    }

    private static long payable(String text) {
        long units = InputParser.amount(text);
        if (units < Fees.DUST) {
            throw CommandException.badInput("the smallest payment is " + Amounts.text(Fees.DUST) + " TIME");
        }
        return units;
    }

    private static Address receiver(Set<Address> own, Optional<Address> chosen) {
        Address receiver = chosen.orElseGet(() -> own.iterator().next());
        if (!own.contains(receiver)) {
            throw CommandException.badInput(receiver + " is not an address of this wallet");
        }
        return receiver;
    }
}

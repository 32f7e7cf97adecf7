package io.timecoin.timecli.wallet.payment;

import io.timecoin.api.Amounts;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputParser;
import io.timecoin.node.chain.Address;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Holds a recipient and an optional amount. Its URI form is {@code time:ADDRESS?amount=12.5}, with parameters as in BIP
 * 21.
 *
 * @param amount units of 10^-8 TIME
 */
record PaymentRequest(Address to, Optional<Long> amount) {
    private static final String AMOUNT = "amount=";

    /** Prefix of parameters that a wallet must understand in order to pay (BIP 21). */
    private static final String REQUIRED = "req-";

    /**
     * Parses an address or a link.
     *
     * @throws CommandException if it is neither, or the link has an unsupported required parameter
     */
    static PaymentRequest parse(String text) {
        String[] parts = InputParser.token(text).split("\\?", 2);
        List<String> parameters = parts.length == 1 ? List.of() : Arrays.asList(parts[1].split("&", -1));
        parameters.stream()
                .filter(parameter -> parameter.startsWith(REQUIRED))
                .findFirst()
                .ifPresent(parameter -> {
                    throw CommandException.badInput("this request has an unsupported required parameter: " + parameter);
                });
        List<String> amounts =
                parameters.stream()
                        .filter(parameter -> parameter.startsWith(AMOUNT))
                        .map(parameter -> parameter.substring(AMOUNT.length()))
                        .toList();
        if (amounts.size() > 1) {
            throw CommandException.badInput("this request names several amounts");
        }
        return new PaymentRequest(
                InputParser.address(parts[0]), amounts.stream().findFirst().map(PaymentRequest::units));
    }

    private static long units(String decimal) {
        return CommandException.validate("this request has an invalid amount: ", () -> Amounts.units(decimal));
    }

    String link() {
        return "time:" + to + amount.map(units -> "?" + AMOUNT + Amounts.text(units)).orElse("");
    }
}

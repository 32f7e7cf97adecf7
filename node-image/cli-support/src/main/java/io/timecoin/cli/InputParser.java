package io.timecoin.cli;

import io.timecoin.api.Amounts;
import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses addresses, IDs and amounts that users type or paste, tolerating stray quotes and white space. */
public final class InputParser {
    /** Unicode white space, invisible characters and quotes, none of which occur in an address or ID. */
    private static final Pattern DECORATION =
            Pattern.compile("[\\s\\p{Z}\\p{Cf}\"'`\u201c\u201d\u201e\u2018\u2019\u00ab\u00bb]");

    private static final Pattern TRANSACTION = Pattern.compile("[0-9a-fA-F]{64}");

    /** The URI scheme of payment links. */
    private static final Pattern SCHEME = Pattern.compile("^time:(//)?", Pattern.CASE_INSENSITIVE);

    private static final Pattern UNIT = Pattern.compile("^TIME\\s*|\\s*TIME$", Pattern.CASE_INSENSITIVE);

    private static final Pattern PLAIN = Pattern.compile("[0-9]+(\\.[0-9]+)?");

    private static final Pattern DECIMAL_COMMA = Pattern.compile("([0-9]+),([0-9]+)");

    /** A number with thousands separators and an optional decimal mark, such as 1 000 or 1.500.000,5. */
    private static final Pattern GROUPED =
            Pattern.compile(
                    "(?<whole>[1-9][0-9]{0,2}(?<mark>[ ',._])[0-9]{3}(?:\\k<mark>[0-9]{3})*)"
                            + "(?:(?!\\k<mark>)[.,](?<decimals>[0-9]+))?");

    private InputParser() {}

    /** Strips white space, quotes and the URI scheme from an address, ID or other hex text. */
    public static String token(String text) {
        return SCHEME.matcher(DECORATION.matcher(text).replaceAll("")).replaceFirst("");
    }

    /**
     * Parses a transaction ID.
     *
     * @throws CommandException if it is invalid
     */
    public static Hash transactionId(String text) {
        String id = token(text);
        if (!TRANSACTION.matcher(id).matches()) {
            throw CommandException.badInput("\"" + text + "\" is not a transaction ID: expected 64 hex digits");
        }
        return Hash.fromHex(id);
    }

    /**
     * Parses an address.
     *
     * @throws CommandException if it is invalid
     */
    public static Address address(String text) {
        return CommandException.validate("\"" + text + "\" is no address: ", () -> Address.parse(token(text)));
    }

    /**
     * Parses an amount of TIME into base units, accepting common thousands and decimal separators.
     *
     * @throws CommandException if it is invalid or ambiguous; the message then gives both readings
     */
    public static long amount(String text) {
        String bare = text.replaceAll("[\\s\\p{Z}]", " ").replace('\u2019', '\'').strip();
        String number = UNIT.matcher(bare).replaceFirst("").strip();
        // An address begins with TIME too, and the error must quote it as it was typed.
        String amount = number.matches(".*\\p{L}.*") ? bare : number;
        return CommandException.validate(() -> Amounts.units(normalize(amount)));
    }

    /** Normalizes a number to digits and a decimal point; returns other text unchanged. */
    private static String normalize(String number) {
        Matcher comma = DECIMAL_COMMA.matcher(number);
        Matcher grouped = GROUPED.matcher(number);
        if (PLAIN.matcher(number).matches()) {
            return number;
        }
        if (comma.matches()) {
            String decimal = comma.replaceFirst("$1.$2");
            if (grouped.matches()) {
                throw new IllegalArgumentException(
                        "\"%s\" can be %s or %s TIME; write the one you mean"
                                .formatted(number, number.replace(",", ""), decimal));
            }
            return decimal;
        }
        if (grouped.matches()) {
            String whole = grouped.group("whole").replaceAll("[^0-9]", "");
            return Optional.ofNullable(grouped.group("decimals")).map(decimals -> whole + "." + decimals).orElse(whole);
        }
        return number;
    }
}

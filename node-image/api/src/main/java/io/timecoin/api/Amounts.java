package io.timecoin.api;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Converts between base units of 10^-8 TIME and the exact decimal amounts of the API and user input. */
public final class Amounts {
    private static final int DECIMALS = 8;

    /** The largest amount that fits in 63 bits has eleven digits before the point. */
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,11}(\\.[0-9]{1,8})?");

    private Amounts() {}

    /** Returns the amount in TIME with all eight places, as the API writes it. Zero is 0.0, not 0E-8. */
    public static BigDecimal decimal(long units) {
        return units == 0 ? BigDecimal.valueOf(0, 1) : BigDecimal.valueOf(units, DECIMALS);
    }

    /** Formats the amount in TIME for display, without trailing zeros. */
    public static String text(long units) {
        return BigDecimal.valueOf(units, DECIMALS).stripTrailingZeros().toPlainString();
    }

    /**
     * Parses an amount in TIME into base units.
     *
     * @throws IllegalArgumentException if it is not a plain non-negative decimal with at most eight places, or is too
     *     large
     */
    public static long units(String decimal) {
        if (!DECIMAL.matcher(decimal).matches()) {
            throw new IllegalArgumentException(
                    "\""
                            + decimal
                            + "\" is not an amount: write TIME as a decimal with at most 8 places,"
                            + " such as 12.5");
        }
        return units(new BigDecimal(decimal));
    }

    /**
     * Converts an amount in TIME into base units.
     *
     * @throws IllegalArgumentException if it has more than eight places, is negative or is too large
     */
    public static long units(BigDecimal decimal) {
        try {
            // Unlike movePointRight, this does not expand a huge exponent into its digits.
            long units = decimal.scaleByPowerOfTen(DECIMALS).longValueExact();
            if (units < 0) {
                throw new IllegalArgumentException("an amount must not be negative: " + decimal);
            }
            return units;
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    decimal + " TIME exceeds the maximum amount, or has more than 8 places", e);
        }
    }
}

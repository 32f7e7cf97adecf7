package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Encodes and decodes Base58 with Bitcoin's alphabet. Each leading zero byte becomes a {@code 1}. */
final class Base58 {
    private static final String ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final int BASE = ALPHABET.length();
    private static final char ZERO = ALPHABET.charAt(0);

    /**
     * Digits converted per step; their value times a byte still fits in an int. Every payment encodes and decodes
     * addresses, and {@code BigInteger} is several times slower.
     */
    private static final int GROUP = 3;

    private static final int GROUP_BASE = BASE * BASE * BASE;

    /** The value of each ASCII character, -1 for those outside of the alphabet. */
    private static final int[] DIGITS = IntStream.range(0, 128).map(ALPHABET::indexOf).toArray();

    private Base58() {}

    static String encode(Bytes bytes) {
        // The least significant group comes first, and each holds more than two bytes.
        int[] groups = new int[bytes.length() / 2 + 1];
        int used = 0;
        for (int i = 0; i < bytes.length(); i++) {
            int carry = Byte.toUnsignedInt(bytes.get(i));
            for (int at = 0; at < used || carry > 0; at++) {
                int value = (groups[at] << Byte.SIZE) + carry;
                carry = value / GROUP_BASE;
                groups[at] = value - carry * GROUP_BASE;
                used = Math.max(used, at + 1);
            }
        }
        char[] text = new char[used * GROUP + bytes.length()];
        int start = text.length;
        for (int at = 0; at < used; at++) {
            int rest = groups[at];
            for (int i = 0; i < GROUP && (rest > 0 || at < used - 1); i++) {
                text[--start] = ALPHABET.charAt(rest % BASE);
                rest /= BASE;
            }
        }
        for (int i = 0; i < bytes.length() && bytes.get(i) == 0; i++) {
            text[--start] = ZERO;
        }
        return new String(text, start, text.length - start);
    }

    /**
     * Decodes Base58 text. Each byte sequence has exactly one encoding.
     *
     * @throws IllegalArgumentException for a character outside the alphabet
     */
    static Bytes decode(String text) {
        // Big-endian, from index start to the end of the array. A digit needs less than a byte.
        byte[] number = new byte[text.length()];
        int start = number.length;
        for (int first = 0; first < text.length(); first += GROUP) {
            int carry = 0;
            int scale = 1;
            for (int i = first; i < Math.min(first + GROUP, text.length()); i++) {
                carry = carry * BASE + digit(text.charAt(i));
                scale *= BASE;
            }
            for (int at = number.length - 1; at >= start || carry > 0; at--) {
                carry += Byte.toUnsignedInt(number[at]) * scale;
                number[at] = (byte) carry;
                carry >>>= Byte.SIZE;
                start = Math.min(start, at);
            }
        }
        int zeros = 0;
        while (zeros < text.length() && text.charAt(zeros) == ZERO) {
            zeros++;
        }
        return Bytes.of(Arrays.copyOfRange(number, start - zeros, number.length));
    }

    private static int digit(char character) {
        int digit = character < DIGITS.length ? DIGITS[character] : -1;
        if (digit < 0) {
            throw new IllegalArgumentException("'" + character + "' is not a Base58 character");
        }
        return digit;
    }
}

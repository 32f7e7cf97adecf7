package io.timecoin.node.crypto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * An immutable byte sequence with value equality and unsigned lexicographic order.
 *
 * <p>Records hold this instead of arrays, which are mutable and compare by identity.
 */
public final class Bytes implements Comparable<Bytes> {
    private static final HexFormat HEX = HexFormat.of();

    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] content;

    /** The first four bytes, zero-padded. Keys and hashes usually differ here, so most comparisons stop early. */
    private final int head;

    private Bytes(byte[] content) {
        this.content = content;
        int first = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            first = (first << Byte.SIZE) | (i < content.length ? Byte.toUnsignedInt(content[i]) : 0);
        }
        this.head = first;
    }

    /** Copies the given bytes. */
    public static Bytes of(byte... bytes) {
        return new Bytes(bytes.clone());
    }

    /** Copies the first bytes of an array. */
    public static Bytes first(int length, byte[] bytes) {
        return new Bytes(Arrays.copyOf(bytes, length));
    }

    /** Copies and consumes the remaining bytes of a buffer. */
    public static Bytes of(ByteBuffer rest) {
        byte[] bytes = new byte[rest.remaining()];
        rest.get(bytes);
        return new Bytes(bytes);
    }

    /** Wraps an array without copying. The caller must never change it afterwards. */
    public static Bytes wrap(byte[] bytes) {
        return new Bytes(bytes);
    }

    /** Concatenates the parts, with one copy of each. */
    public static Bytes join(List<Bytes> parts) {
        byte[] joined = new byte[parts.stream().mapToInt(Bytes::length).reduce(0, Math::addExact)];
        int at = 0;
        for (Bytes part : parts) {
            part.copyTo(joined, at);
            at += part.length();
        }
        return new Bytes(joined);
    }

    /** Encodes a string as UTF-8. */
    public static Bytes utf8(String text) {
        return new Bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Parses hexadecimal digits of either case.
     *
     * @throws IllegalArgumentException for an odd number of digits or another character
     */
    public static Bytes fromHex(String hex) {
        return new Bytes(HEX.parseHex(hex));
    }

    public int length() {
        return content.length;
    }

    public byte get(int index) {
        return content[index];
    }

    /** Returns the first four bytes as a big-endian number, padded with zeros. */
    public int head() {
        return head;
    }

    /** Returns these bytes followed by {@code other}. */
    public Bytes concat(Bytes other) {
        byte[] joined = Arrays.copyOf(content, content.length + other.content.length);
        System.arraycopy(other.content, 0, joined, content.length, other.content.length);
        return new Bytes(joined);
    }

    /** Returns the bytes from {@code from}, inclusive, to {@code to}, exclusive. */
    public Bytes slice(int from, int to) {
        return new Bytes(Arrays.copyOfRange(content, from, to));
    }

    public boolean startsWith(Bytes prefix) {
        return content.length >= prefix.content.length
                && Arrays.equals(content, 0, prefix.content.length, prefix.content, 0, prefix.content.length);
    }

    /** A copy that the caller owns. */
    public byte[] toArray() {
        return content.clone();
    }

    /** Returns the array itself, for native code that only reads it. The caller must never change it. */
    public byte[] toArrayUnsafe() {
        return content;
    }

    /** Writes these bytes at the buffer's position. The buffer must have enough space. */
    public void addTo(ByteBuffer buffer) {
        buffer.put(content);
    }

    /** Copies these bytes into an array at an index. The array must have enough space. */
    public void copyTo(byte[] target, int index) {
        System.arraycopy(content, 0, target, index, content.length);
    }

    /** Updates a digest with these bytes, without copying. */
    void addTo(MessageDigest digest) {
        digest.update(content);
    }

    /** Lower-case hexadecimal digits, in natural order (protocol.md, Types). */
    public String toHex() {
        return HEX.formatHex(content);
    }

    /** Decodes the bytes as UTF-8; invalid sequences become U+FFFD. */
    public String toUtf8() {
        return new String(content, StandardCharsets.UTF_8);
    }

    @Override
    public int compareTo(Bytes other) {
        return head == other.head
                ? Arrays.compareUnsigned(content, other.content)
                : Integer.compareUnsigned(head, other.head);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && head == that.head && Arrays.equals(content, that.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    @Override
    public String toString() {
        return toHex();
    }
}

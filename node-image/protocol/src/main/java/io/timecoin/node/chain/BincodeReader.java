package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads values sequentially from the binary format (protocol.md, Types). Lengths are checked against the remaining
 * input before memory is allocated. Malformed input throws {@link BincodeException}.
 */
public final class BincodeReader {
    private final Bytes image;
    private int position;

    public BincodeReader(Bytes image) {
        this.image = image;
    }

    /** Reads one value that must span the whole input. */
    public static <T> T readAll(Bytes image, Function<BincodeReader, T> reader) {
        BincodeReader in = new BincodeReader(image);
        T value = reader.apply(in);
        in.end();
        return value;
    }

    /** Reads an unsigned byte, 0 to 255. */
    public int u8() {
        return (int) littleEndian(1);
    }

    public int u32() {
        return (int) littleEndian(Integer.BYTES);
    }

    public long u64() {
        return littleEndian(Long.BYTES);
    }

    public boolean bool() {
        byte value = image.get(take(1));
        if (value != 0 && value != 1) {
            throw malformed("a boolean must be 0 or 1, not " + value);
        }
        return value == 1;
    }

    /** Reads a fixed number of bytes, which have no length prefix. */
    public Bytes raw(int length) {
        int start = take(length);
        return image.slice(start, start + length);
    }

    public Hash hash() {
        return new Hash(raw(Hash.LENGTH));
    }

    public PublicKey publicKey() {
        return new PublicKey(raw(PublicKey.LENGTH));
    }

    public Signature signature() {
        return new Signature(raw(Signature.LENGTH));
    }

    public OutPoint outPoint() {
        return new OutPoint(hash(), u32());
    }

    public Bytes bytes() {
        return raw(count(1));
    }

    public String text() {
        Bytes bytes = bytes();
        String text = bytes.toUtf8();
        // Decoding replaces invalid UTF-8, so a round trip detects it.
        if (!Bytes.utf8(text).equals(bytes)) {
            throw new BincodeException("a string before byte " + position + " is not UTF-8");
        }
        return text;
    }

    /**
     * Reads a length-prefixed list.
     *
     * @param leastBytes the minimum serialized size of an element
     */
    public <T> List<T> list(int leastBytes, Supplier<T> element) {
        int count = count(leastBytes);
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(element.get());
        }
        return elements;
    }

    /** Whether any input remains. */
    public boolean hasRemaining() {
        return remaining() > 0;
    }

    /** Throws {@link BincodeException} if there are trailing bytes. */
    public void end() {
        if (hasRemaining()) {
            throw malformed(remaining() + " bytes are left over");
        }
    }

    public BincodeException malformed(String problem) {
        return new BincodeException("at byte " + position + ": " + problem);
    }

    void skip(int length) {
        take(length);
    }

    /** Reads the length of a list whose elements take at least this many bytes each. */
    int count(int leastBytes) {
        long count = u64();
        if (Long.compareUnsigned(count, remaining() / leastBytes) > 0) {
            throw malformed(Long.toUnsignedString(count) + " elements do not fit into the remaining bytes");
        }
        return (int) count;
    }

    private long littleEndian(int length) {
        int start = take(length);
        long value = 0;
        for (int i = 0; i < length; i++) {
            value |= Byte.toUnsignedLong(image.get(start + i)) << (Byte.SIZE * i);
        }
        return value;
    }

    /** Consumes {@code length} bytes and returns their offset. */
    private int take(int length) {
        if (remaining() < length) {
            throw malformed(length + " bytes are needed, " + remaining() + " are left");
        }
        position += length;
        return position - length;
    }

    private int remaining() {
        return image.length() - position;
    }
}

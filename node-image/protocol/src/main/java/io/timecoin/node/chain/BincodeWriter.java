package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes values sequentially in the binary format (protocol.md, Types). */
public final class BincodeWriter {
    /** Initial capacity in bytes; enough for most outputs, headers and transactions. */
    private static final int DEFAULT_CAPACITY = 256;

    private byte[] out;
    private int length;

    /** What was written before the bytes in {@link #out}; see {@link #share}. */
    private List<Bytes> earlier = List.of();

    public BincodeWriter() {
        this(DEFAULT_CAPACITY);
    }

    /**
     * @param expected initial capacity in bytes
     */
    public BincodeWriter(long expected) {
        out = new byte[Math.toIntExact(expected)];
    }

    /** Reserves space for more bytes and returns their offset. */
    private int append(int bytes) {
        int start = length;
        length = Math.addExact(start, bytes);
        if (length > out.length) {
            out = Arrays.copyOf(out, Math.max(length, 2 * out.length));
        }
        return start;
    }

    /** Writes the lowest eight bits. */
    public BincodeWriter u8(int value) {
        int start = append(1);
        out[start] = (byte) value;
        return this;
    }

    public BincodeWriter u32(int value) {
        int start = append(Integer.BYTES);
        out[start] = (byte) value;
        out[start + 1] = (byte) (value >>> 8);
        out[start + 2] = (byte) (value >>> 16);
        out[start + 3] = (byte) (value >>> 24);
        return this;
    }

    public BincodeWriter u64(long value) {
        return u32((int) value).u32((int) (value >>> Integer.SIZE));
    }

    public BincodeWriter bool(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Writes bytes without a length prefix. */
    public BincodeWriter raw(Bytes bytes) {
        int start = append(bytes.length());
        bytes.copyTo(out, start);
        return this;
    }

    /** Like {@link #raw} for megabytes, which only {@link #toBytes} copies. */
    BincodeWriter share(Bytes bytes) {
        earlier = Stream.concat(earlier.stream(), Stream.of(buffered(), bytes)).toList();
        out = new byte[DEFAULT_CAPACITY];
        length = 0;
        return this;
    }

    /** Writes bytes with a length prefix. */
    public BincodeWriter bytes(Bytes bytes) {
        return u64(bytes.length()).raw(bytes);
    }

    public BincodeWriter text(String text) {
        return bytes(Bytes.utf8(text));
    }

    public BincodeWriter outPoint(OutPoint outpoint) {
        return raw(outpoint.txid().bytes()).u32(outpoint.vout());
    }

    public <T> BincodeWriter list(List<T> elements, Consumer<T> element) {
        u64(elements.size());
        elements.forEach(element);
        return this;
    }

    /** Writes a block with a length prefix, like {@link #bytes} of its encoding but without a copy of it. */
    public BincodeWriter block(Block block) {
        return Bincode.write(u64(Bincode.size(block)), block);
    }

    /** Returns the SHA-256 of the bytes written so far, without a copy of them. */
    public Hash hash() {
        return earlier.isEmpty() ? Sha256.hashFirst(length, out) : Sha256.hash(parts().toArray(Bytes[]::new));
    }

    public Bytes toBytes() {
        return earlier.isEmpty() ? buffered() : Bytes.join(parts());
    }

    private List<Bytes> parts() {
        return Stream.concat(earlier.stream(), Stream.of(buffered())).toList();
    }

    /** A full array needs no copy: the next write replaces it. */
    private Bytes buffered() {
        return length == out.length ? Bytes.wrap(out) : Bytes.first(length, out);
    }
}

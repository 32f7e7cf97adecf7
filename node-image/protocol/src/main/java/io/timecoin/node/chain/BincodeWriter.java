package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.Consumer;

/** Writes the elements of the binary form one after the other (protocol.md, Types). */
public final class BincodeWriter {
    /** Bytes; most of what is written is an output, a header or a transaction, and fits. */
    private static final int USUAL_SIZE = 256;

    private ByteBuffer out = buffer(USUAL_SIZE);

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The buffer, with room for so many bytes more. */
    private ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            int needed = Math.addExact(out.position(), bytes);
            out = buffer(Math.max(needed, 2 * out.capacity())).put(out.flip());
        }
        return out;
    }

    /** The lowest eight bits. */
    public BincodeWriter u8(int value) {
        room(1).put((byte) value);
        return this;
    }

    public BincodeWriter u32(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    public BincodeWriter u64(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    public BincodeWriter bool(boolean value) {
        room(1).put((byte) (value ? 1 : 0));
        return this;
    }

    /** Bytes of a known number, without length. */
    public BincodeWriter raw(Bytes bytes) {
        bytes.addTo(room(bytes.length()));
        return this;
    }

    /** Bytes of any number, after their length. */
    public BincodeWriter bytes(Bytes bytes) {
        return u64(bytes.length()).raw(bytes);
    }

    public BincodeWriter text(String text) {
        return bytes(Bytes.utf8(text));
    }

    public <T> BincodeWriter list(List<T> elements, Consumer<T> element) {
        u64(elements.size());
        elements.forEach(element);
        return this;
    }

    public Bytes toBytes() {
        return Bytes.of(out.duplicate().flip());
    }
}

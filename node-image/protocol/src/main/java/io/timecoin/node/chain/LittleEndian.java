package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Encodes fixed-width little-endian integers, as used in all hashes and signatures of the protocol. */
public final class LittleEndian {
    private LittleEndian() {}

    public static Bytes u32(int value) {
        return Bytes.of(buffer(Integer.BYTES).putInt(value).array());
    }

    public static Bytes u64(long value) {
        return Bytes.of(buffer(Long.BYTES).putLong(value).array());
    }

    /** Reads eight bytes at an offset as an unsigned 64-bit value. */
    public static long readU64(Bytes bytes, int offset) {
        return ByteBuffer.wrap(bytes.toArray()).order(ByteOrder.LITTLE_ENDIAN).getLong(offset);
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
}

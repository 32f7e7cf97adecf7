package io.timecoin.node.wire.codec;

import io.timecoin.node.wire.WireLimits;

/**
 * Charges the objects that the parser builds for one line, and ends the parse once they take more heap than any honest
 * message of that length. The limits of single lists cannot do that, because lists are nested.
 */
public final class HeapMeter {
    /** An object's header and padding. */
    private static final int OBJECT_BYTES = 16;

    private static final int REFERENCE_BYTES = 4;

    private final long limit;
    private long bytes;

    /** Creates the meter for a line of this length. */
    public HeapMeter(int lineBytes) {
        limit = WireLimits.heapBytes(lineBytes);
    }

    /** Returns the estimated heap of what was built, also if the line was refused. */
    public long bytes() {
        return bytes;
    }

    void chargeRecord(int fields) {
        charge(OBJECT_BYTES + (long) REFERENCE_BYTES * fields);
    }

    /** Charges an array of this many bytes, and the object that wraps it. */
    void chargeArray(int length) {
        charge(2L * OBJECT_BYTES + length);
    }

    void chargeElement() {
        charge(REFERENCE_BYTES);
    }

    private void charge(long more) {
        bytes += more;
        if (bytes > limit) {
            throw MessageParseException.tooHeavy(limit);
        }
    }
}

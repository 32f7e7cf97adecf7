package io.timecoin.node.net;

import io.timecoin.node.wire.Encoding;
import java.nio.ByteBuffer;

/** Frames messages: a JSON line ends with LF, and a CBOR message is prefixed with a marker and its length. */
final class Framing {
    /** Starts a length-prefixed message; a 4-byte big-endian length follows. No JSON line starts with this byte. */
    static final byte MARK = 0;

    /** Size of the marker and the length. */
    static final int HEADER_BYTES = 1 + Integer.BYTES;

    private Framing() {}

    /** Returns the framed message. */
    static byte[] frame(byte[] message, Encoding encoding) {
        return switch (encoding) {
            case JSON -> ByteBuffer.allocate(message.length + 1).put(message).put((byte) '\n').array();
            case CBOR ->
                    ByteBuffer.allocate(HEADER_BYTES + message.length)
                            .put(MARK)
                            .putInt(message.length)
                            .put(message)
                            .array();
        };
    }
}

package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.wire.LineFault;
import java.io.IOException;
import java.util.Arrays;

/** Encodes bytes as an array of decimal numbers (protocol.md, JSON), or as a byte string in CBOR. */
final class JsonBytes implements JsonType<Bytes> {
    /** Initial buffer size, before the length is known; most scripts are 38-byte addresses. */
    private static final int FIRST_CAPACITY = 64;

    private static final int MAX_BYTE = 255;

    private final int least;
    private final int most;

    private JsonBytes(int least, int most) {
        this.least = least;
        this.most = most;
    }

    static JsonType<Bytes> exactly(int length) {
        return new JsonBytes(length, length);
    }

    static JsonType<Bytes> atMost(int length) {
        return new JsonBytes(0, length);
    }

    @Override
    public Bytes read(JsonParser in, HeapMeter heap) throws IOException {
        Bytes value = in.currentToken() == JsonToken.VALUE_EMBEDDED_OBJECT ? byteString(in) : numbers(in);
        heap.chargeArray(value.length());
        return value;
    }

    private Bytes numbers(JsonParser in) throws IOException {
        JsonTypes.requireArray(in);
        byte[] bytes = new byte[Math.min(most, FIRST_CAPACITY)];
        int length = 0;
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (length == most) {
                throw tooMany(in);
            }
            if (length == bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.min(most, 2 * length));
            }
            bytes[length++] = (byte) JsonNumbers.readInteger(in, 0, MAX_BYTE);
        }
        requireMinLength(in, length);
        return Bytes.of(length == bytes.length ? bytes : Arrays.copyOf(bytes, length));
    }

    private Bytes byteString(JsonParser in) throws IOException {
        byte[] bytes = in.getBinaryValue();
        if (bytes.length > most) {
            throw tooMany(in);
        }
        requireMinLength(in, bytes.length);
        return Bytes.of(bytes);
    }

    private void requireMinLength(JsonParser in, int length) {
        if (length < least) {
            throw MessageParseException.badField(in, least + " bytes are needed, not " + length);
        }
    }

    @Override
    public void write(JsonGenerator out, Bytes value) throws IOException {
        if (out.canWriteBinaryNatively()) {
            out.writeBinary(value.toArray());
            return;
        }
        out.writeStartArray();
        for (int i = 0; i < value.length(); i++) {
            out.writeNumber(Byte.toUnsignedInt(value.get(i)));
        }
        out.writeEndArray();
    }

    private MessageParseException tooMany(JsonParser in) {
        return least == most
                ? MessageParseException.badField(in, "more than " + most + " bytes")
                : MessageParseException.at(in, LineFault.TOO_LONG, "at most " + most + " bytes");
    }
}

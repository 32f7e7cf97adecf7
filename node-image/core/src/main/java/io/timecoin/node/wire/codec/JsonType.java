package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.function.Function;

/** Reads and writes values of one type in JSON or CBOR. */
interface JsonType<T> {
    /**
     * Reads the value that starts at the parser's current token, and leaves the parser on its last token.
     *
     * @param heap is charged with each object that the value keeps
     * @throws MessageParseException if the input is not a valid value of this type
     */
    T read(JsonParser in, HeapMeter heap) throws IOException;

    void write(JsonGenerator out, T value) throws IOException;

    /**
     * Derives a type that has the same encoding.
     *
     * @param from may throw IllegalArgumentException for a value that is invalid for the derived type
     */
    default <U> JsonType<U> map(Function<T, U> from, Function<U, T> to) {
        JsonType<T> form = this;
        return new JsonType<>() {
            @Override
            public U read(JsonParser in, HeapMeter heap) throws IOException {
                T value = form.read(in, heap);
                heap.chargeRecord(0);
                try {
                    return from.apply(value);
                } catch (IllegalArgumentException e) {
                    throw MessageParseException.badField(in, String.valueOf(e.getMessage()));
                }
            }

            @Override
            public void write(JsonGenerator out, U value) throws IOException {
                form.write(out, to.apply(value));
            }
        };
    }
}

package io.timecoin.node.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.POJONode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An immutable UTF-8 response body, kept in chunks so that the 17 MB of a verbose block are never copied. */
public final class Payload {
    /** A result up to this size in bytes is never rejected: a client must learn that its payment was accepted. */
    private static final int ALWAYS_FITS = 1_024;

    private final List<byte[]> chunks;

    private Payload(List<byte[]> chunks) {
        this.chunks = List.copyOf(chunks);
    }

    /** Encodes a string. */
    public static Payload of(String text) {
        return new Payload(List.of(text.getBytes(UTF_8)));
    }

    /** Serializes JSON on one line; {@linkplain #embedded embedded} payloads are shared, not copied. */
    public static Payload of(JsonNode value) {
        Sink sink = new Sink();
        try {
            Json.write(value, sink);
        } catch (IOException e) {
            throw new UncheckedIOException("every tree can be written to memory", e);
        }
        return new Payload(sink.chunks);
    }

    /** Serializes JSON, charging a lease as it goes; returns empty, with nothing charged, if it does not fit. */
    public static Optional<Payload> within(MemoryBudget.Lease lease, JsonNode value) {
        ChargedSink sink = new ChargedSink(lease);
        try {
            Json.write(value, sink);
            return Optional.of(new Payload(sink.chunks));
        } catch (IOException overBudget) {
            lease.shrink(sink.charged);
            return Optional.empty();
        }
    }

    /** Wraps this JSON text as a tree node, which only {@link #of(JsonNode)} can serialize. */
    public JsonNode embedded() {
        return new POJONode(new Embedded());
    }

    /** Returns this payload with a trailing newline. */
    Payload asLine() {
        return new Payload(Stream.concat(chunks.stream(), Stream.of(new byte[] {'\n'})).toList());
    }

    /** Returns the length in bytes. */
    long length() {
        long length = 0;
        for (byte[] chunk : chunks) {
            length += chunk.length;
        }
        return length;
    }

    /** Wraps the chunks without copying them. */
    ByteBuf toBuffer() {
        return Unpooled.wrappedBuffer(chunks.toArray(byte[][]::new));
    }

    @Override
    public String toString() {
        return toBuffer().toString(UTF_8);
    }

    private final class Embedded extends JsonSerializable.Base {
        @Override
        public void serialize(JsonGenerator json, SerializerProvider provider) throws IOException {
            // An empty value makes the generator write the colon or comma that precedes it.
            json.writeRawValue("");
            json.flush();
            ((Sink) json.getOutputTarget()).chunks.addAll(chunks);
        }

        @Override
        public void serializeWithType(JsonGenerator json, SerializerProvider provider, TypeSerializer type)
                throws IOException {
            serialize(json, provider);
        }
    }

    /** Keeps each block that the generator writes, about 8 kB, as a chunk. */
    private static class Sink extends OutputStream {
        final List<byte[]> chunks = new ArrayList<>();

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            chunks.add(Arrays.copyOfRange(bytes, from, from + length));
        }
    }

    private static final class ChargedSink extends Sink {
        private final MemoryBudget.Lease lease;
        private long written;
        private long charged;

        ChargedSink(MemoryBudget.Lease lease) {
            this.lease = lease;
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            written += length;
            if (written > ALWAYS_FITS) {
                if (!lease.tryGrow(written - charged)) {
                    throw new IOException("the memory budget of clients is used up");
                }
                charged = written;
            }
            super.write(bytes, from, length);
        }
    }
}

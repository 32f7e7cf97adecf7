package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.WireLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Encodes and decodes messages. JSON output matches the reference node's byte for byte, and the parser accepts exactly
 * what the reference node accepts (protocol.md, JSON), within {@link WireLimits}. The same limits apply to CBOR.
 * Thread-safe.
 */
public final class MessageCodec {
    private static final JsonVariants<Message> MESSAGE =
            new JsonVariants<>(
                    LineFault.UNKNOWN_MESSAGE,
                    Stream.of(
                                    ConnectionJson.KINDS,
                                    MasternodeJson.KINDS,
                                    TransactionJson.KINDS,
                                    UtxoJson.KINDS,
                                    BlockJson.KINDS,
                                    ConsensusJson.KINDS,
                                    ExtensionJson.KINDS,
                                    FinalityJson.KINDS,
                                    StopJson.KINDS)
                            .flatMap(List::stream)
                            .toList());

    /** Tag 55799, self-described CBOR (RFC 8949, 3.4.6). No valid UTF-8 text starts with these bytes. */
    private static final Bytes CBOR_TAG = Bytes.fromHex("d9d9f7");

    /** Number of characters decoded at a time during UTF-8 validation. */
    private static final int CHUNK = 4 * 1024;

    private static final StreamReadConstraints CONSTRAINTS =
            StreamReadConstraints.builder()
                    .maxNestingDepth(WireLimits.NESTING)
                    .maxNumberLength(WireLimits.NUMBER_DIGITS)
                    .maxNameLength(WireLimits.TEXT)
                    .maxStringLength(WireLimits.TEXT)
                    .build();

    private final JsonFactory json =
            new JsonFactoryBuilder()
                    // the reference node rejects a byte order mark, UTF-16 and UTF-32
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                    .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                    .streamReadConstraints(CONSTRAINTS)
                    .build();

    private final CBORFactory cbor =
            CBORFactory.builder()
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .enable(CBORGenerator.Feature.WRITE_TYPE_HEADER)
                    .streamReadConstraints(CONSTRAINTS)
                    .build();

    /** Encodes a message as a JSON line, without the trailing LF. */
    public byte[] encode(Message message) {
        return encode(message, Encoding.JSON);
    }

    /** Encodes a message, without framing. */
    public byte[] encode(Message message, Encoding encoding) {
        // It grows in chunks. A doubling array would take 32 MB for a full block in JSON.
        ByteArrayBuilder bytes = new ByteArrayBuilder();
        try (JsonGenerator out = factory(encoding).createGenerator(bytes)) {
            MESSAGE.write(out, message);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + message.name(), e);
        }
        return bytes.toByteArray();
    }

    private JsonFactory factory(Encoding encoding) {
        return switch (encoding) {
            case JSON -> json;
            case CBOR -> cbor;
        };
    }

    /**
     * Parses a message in either encoding, without its trailing LF. Never throws, whatever the input.
     *
     * @param line not retained
     */
    public Parsed parse(byte[] line) {
        return parse(line, new HeapMeter(line.length));
    }

    /** The same, for a caller that charges the heap of the message to its sender. */
    public Parsed parse(byte[] line, HeapMeter heap) {
        if (line.length > WireLimits.LINE_BYTES) {
            return refused(LineFault.TOO_LONG, "a line has at most " + WireLimits.LINE_BYTES + " bytes");
        }
        Encoding encoding = encoding(line);
        if (encoding == Encoding.JSON && !isUtf8(line)) {
            return refused(LineFault.NOT_UTF8, "the line is not UTF-8");
        }
        try (JsonParser in = factory(encoding).createParser(line)) {
            return parse(in, line.length, heap);
        } catch (MessageParseException e) {
            return refused(e.fault(), String.valueOf(e.getMessage()));
        } catch (StreamConstraintsException e) {
            return refused(LineFault.TOO_LONG, e.getOriginalMessage());
        } catch (JacksonException e) {
            return refused(LineFault.NOT_JSON, e.getOriginalMessage());
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory cannot fail", e);
        }
    }

    /** Validates strictly, because the JSON parser accepts overlong forms and encoded surrogates. */
    private static boolean isUtf8(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer decoded = CharBuffer.allocate(Math.min(CHUNK, bytes.length + 1));
        CoderResult result;
        do {
            decoded.clear();
            result = decoder.decode(in, decoded, true);
        } while (result.isOverflow());
        return !result.isError();
    }

    private static Encoding encoding(byte[] line) {
        int tag = CBOR_TAG.length();
        return line.length >= tag && Bytes.of(Arrays.copyOf(line, tag)).equals(CBOR_TAG)
                ? Encoding.CBOR
                : Encoding.JSON;
    }

    private static Parsed parse(JsonParser in, int lineBytes, HeapMeter heap) throws IOException {
        if (in.nextToken() == null) {
            return refused(LineFault.EMPTY, "the line is empty");
        }
        Message message = MESSAGE.read(in, heap);
        if (in.nextToken() != null) {
            return refused(LineFault.NOT_JSON, "a line holds one message only");
        }
        int limit = WireLimits.lineBytes(message);
        return lineBytes <= limit
                ? new Parsed.Ok(message)
                : refused(LineFault.TOO_LONG, "a line of " + message.name() + " has at most " + limit + " bytes");
    }

    private static Parsed refused(LineFault fault, String detail) {
        return new Parsed.Refused(
                fault, detail.length() <= WireLimits.DETAIL ? detail : detail.substring(0, WireLimits.DETAIL));
    }
}

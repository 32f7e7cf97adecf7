package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.PublicKeys;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.wire.LineFault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Defines the protocol's primitive types and their combinators (protocol.md, JSON). */
final class JsonTypes {
    static final JsonType<Boolean> BOOL =
            new JsonType<>() {
                @Override
                public Boolean read(JsonParser in, HeapMeter heap) throws IOException {
                    return switch (in.currentToken()) {
                        case VALUE_TRUE -> true;
                        case VALUE_FALSE -> false;
                        case null, default -> throw MessageParseException.badField(in, "true or false is needed here");
                    };
                }

                @Override
                public void write(JsonGenerator out, Boolean value) throws IOException {
                    out.writeBoolean(value);
                }
            };

    static final JsonType<Hash> HASH = JsonBytes.exactly(Hash.LENGTH).map(Hash::new, Hash::bytes);

    static final JsonType<Signature> SIGNATURE =
            JsonBytes.exactly(Signature.LENGTH).map(Signature::new, Signature::bytes);

    static final JsonType<PublicKey> PUBLIC_KEY =
            JsonBytes.exactly(PublicKey.LENGTH).map(JsonTypes::curvePoint, PublicKey::bytes);

    static final JsonType<Hash> HASH_HEX = hex(Hash.LENGTH).map(Hash::new, Hash::bytes);

    static final JsonType<NodeId> NODE_ID_HEX = hex(NodeId.LENGTH).map(NodeId::new, NodeId::bytes);

    static final JsonType<Signature> SIGNATURE_HEX = hex(Signature.LENGTH).map(Signature::new, Signature::bytes);

    static final JsonType<PublicKey> PUBLIC_KEY_HEX =
            hex(PublicKey.LENGTH).map(JsonTypes::curvePoint, PublicKey::bytes);

    /**
     * A masternode's key. It needs no curve check, which costs as much as parsing a hundred payments, because it is
     * only used if it is in a set of valid keys.
     */
    static final JsonType<PublicKey> MEMBER_KEY =
            JsonBytes.exactly(PublicKey.LENGTH).map(PublicKey::new, PublicKey::bytes);

    static final JsonType<PublicKey> MEMBER_KEY_HEX = hex(PublicKey.LENGTH).map(PublicKey::new, PublicKey::bytes);

    private JsonTypes() {}

    /** A string of at most {@code limit} characters. */
    static JsonType<String> text(int limit) {
        return new JsonType<>() {
            @Override
            public String read(JsonParser in, HeapMeter heap) throws IOException {
                if (in.currentToken() != JsonToken.VALUE_STRING) {
                    throw MessageParseException.badField(in, "a string is needed here");
                }
                String text = requireText(in, in.getText(), limit);
                heap.chargeArray(Character.BYTES * text.length());
                return text;
            }

            @Override
            public void write(JsonGenerator out, String value) throws IOException {
                out.writeString(value);
            }
        };
    }

    /** An enum constant, by its wire name. Like any unit variant, it is also accepted in object form. */
    static <E extends Enum<E>> JsonType<E> constant(Class<E> type, Function<E, String> wireName) {
        List<E> constants = List.of(type.getEnumConstants());
        return new JsonType<>() {
            @Override
            public E read(JsonParser in, HeapMeter heap) throws IOException {
                boolean object = in.currentToken() == JsonToken.START_OBJECT;
                if (object) {
                    in.nextToken();
                }
                E constant = named(in, object ? in.currentName() : in.getText());
                if (object && (in.nextToken() != JsonToken.VALUE_NULL || in.nextToken() != JsonToken.END_OBJECT)) {
                    throw MessageParseException.badField(in, "no content is allowed here");
                }
                return constant;
            }

            private E named(JsonParser in, @Nullable String name) {
                return constants.stream()
                        .filter(constant -> wireName.apply(constant).equals(name))
                        .findFirst()
                        .orElseThrow(() -> MessageParseException.badField(in, "one of " + names() + " is needed here"));
            }

            private String names() {
                return String.join(", ", constants.stream().map(wireName).toList());
            }

            @Override
            public void write(JsonGenerator out, E value) throws IOException {
                out.writeString(wireName.apply(value));
            }
        };
    }

    /** Fixed-length bytes as a hex string, the format of extension fields, or as a byte string in CBOR. */
    static JsonType<Bytes> hex(int length) {
        JsonType<Bytes> digits = text(2 * length).map(Bytes::fromHex, Bytes::toHex);
        JsonType<Bytes> byteString = JsonBytes.exactly(length);
        return new JsonType<>() {
            @Override
            public Bytes read(JsonParser in, HeapMeter heap) throws IOException {
                return in.currentToken() == JsonToken.VALUE_EMBEDDED_OBJECT
                        ? byteString.read(in, heap)
                        : digits.read(in, heap);
            }

            @Override
            public void write(JsonGenerator out, Bytes value) throws IOException {
                (out.canWriteBinaryNatively() ? byteString : digits).write(out, value);
            }
        };
    }

    /** An array of at most {@code limit} elements. */
    static <T> JsonType<List<T>> list(JsonType<T> element, int limit) {
        return new JsonType<>() {
            @Override
            public List<T> read(JsonParser in, HeapMeter heap) throws IOException {
                requireArray(in);
                List<T> elements = new ArrayList<>();
                heap.chargeRecord(0);
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    if (elements.size() == limit) {
                        throw MessageParseException.at(in, LineFault.LIST_TOO_LONG, "at most " + limit + " elements");
                    }
                    elements.add(element.read(in, heap));
                    heap.chargeElement();
                }
                return elements;
            }

            @Override
            public void write(JsonGenerator out, List<T> value) throws IOException {
                out.writeStartArray(value, value.size());
                for (T one : value) {
                    element.write(out, one);
                }
                out.writeEndArray();
            }
        };
    }

    /** A nullable value. */
    static <T> JsonType<Optional<T>> optional(JsonType<T> type) {
        return new JsonType<>() {
            @Override
            public Optional<T> read(JsonParser in, HeapMeter heap) throws IOException {
                return in.currentToken() == JsonToken.VALUE_NULL ? Optional.empty() : Optional.of(type.read(in, heap));
            }

            @Override
            public void write(JsonGenerator out, Optional<T> value) throws IOException {
                if (value.isPresent()) {
                    type.write(out, value.get());
                } else {
                    out.writeNull();
                }
            }
        };
    }

    static void requireArray(JsonParser in) {
        if (in.currentToken() != JsonToken.START_ARRAY) {
            throw MessageParseException.badField(in, "an array is needed here");
        }
    }

    /** Rejects a string that is too long or has an unpaired surrogate, which UTF-8 cannot encode. */
    static String requireText(JsonParser in, String text, int limit) {
        if (text.length() > limit) {
            throw MessageParseException.at(in, LineFault.TOO_LONG, "at most " + limit + " characters");
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                boolean pair = i + 1 < text.length() && Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1));
                if (!pair) {
                    throw MessageParseException.badField(in, "half of a surrogate pair");
                }
                i++;
            }
        }
        return text;
    }

    private static PublicKey curvePoint(Bytes bytes) {
        PublicKey key = new PublicKey(bytes);
        if (!PublicKeys.isCurvePoint(key)) {
            throw new IllegalArgumentException("the public key is not a point on the curve");
        }
        return key;
    }
}

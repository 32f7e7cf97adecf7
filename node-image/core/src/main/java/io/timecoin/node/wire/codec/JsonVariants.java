package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.WireLimits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Encodes a tagged union of records. A record without content is its name as a string; one with content is an object
 * with the name as its only field (protocol.md, JSON).
 *
 * @param <B> the sealed interface of the records, whose simple names are the wire names
 */
final class JsonVariants<B> implements JsonType<B> {
    private final LineFault whenUnknown;
    private final Map<String, Variant<? extends B>> variants = new TreeMap<>();

    JsonVariants(LineFault whenUnknown, List<Variant<? extends B>> variants) {
        this.whenUnknown = whenUnknown;
        variants.forEach(variant -> this.variants.put(variant.name(), variant));
    }

    @Override
    public B read(JsonParser in, HeapMeter heap) throws IOException {
        if (in.currentToken() == JsonToken.VALUE_STRING) {
            return lookUp(in, in.getText()).readBare(in);
        }
        if (in.currentToken() != JsonToken.START_OBJECT || in.nextToken() != JsonToken.FIELD_NAME) {
            throw MessageParseException.badField(in, "a name, or an object with one field, is needed here");
        }
        Variant<? extends B> variant = lookUp(in, in.currentName());
        in.nextToken();
        B value = variant.content().read(in, heap);
        if (in.nextToken() != JsonToken.END_OBJECT) {
            throw MessageParseException.badField(in, "nothing may follow the content of " + variant.name());
        }
        return value;
    }

    @Override
    public void write(JsonGenerator out, B value) throws IOException {
        Variant<? extends B> variant = variants.get(value.getClass().getSimpleName());
        if (variant == null) {
            throw new IllegalStateException("no JSON form for " + value.getClass());
        }
        variant.write(out, value);
    }

    private Variant<? extends B> lookUp(JsonParser in, String name) {
        Variant<? extends B> variant = variants.get(name);
        if (variant == null) {
            throw MessageParseException.at(in, whenUnknown, "unknown name " + shortened(name));
        }
        return variant;
    }

    private static String shortened(String name) {
        return name.length() <= WireLimits.NAME ? name : name.substring(0, WireLimits.NAME) + "…";
    }

    /**
     * One variant of the union.
     *
     * @param bare the only instance, if the record has no content
     */
    record Variant<V>(Class<V> type, Optional<V> bare, JsonType<V> content) {
        String name() {
            return type.getSimpleName();
        }

        private V readBare(JsonParser in) {
            return bare.orElseThrow(() -> MessageParseException.badField(in, name() + " needs content"));
        }

        private void write(JsonGenerator out, Object value) throws IOException {
            if (bare.isPresent()) {
                out.writeString(name());
                return;
            }
            out.writeStartObject();
            out.writeFieldName(name());
            content.write(out, type.cast(value));
            out.writeEndObject();
        }
    }

    /** A record without content. */
    static <V> Variant<V> unit(V value) {
        @SuppressWarnings("unchecked") // the class of a record is final
        Class<V> type = (Class<V>) value.getClass();
        return new Variant<>(type, Optional.of(value), new Unit<>(value));
    }

    /** A record with one unnamed value. */
    static <V, T> Variant<V> variant(Class<V> type, JsonType<T> content, Function<T, V> make, Function<V, T> get) {
        return variant(type, content.map(make, get));
    }

    /** A record with several fields. */
    static <V> Variant<V> variant(Class<V> type, JsonType<V> content) {
        return new Variant<>(type, Optional.empty(), content);
    }

    /** Encodes the content of a unit variant in object form, which is null. */
    private record Unit<V>(V value) implements JsonType<V> {
        @Override
        public V read(JsonParser in, HeapMeter heap) throws IOException {
            if (in.currentToken() != JsonToken.VALUE_NULL) {
                throw MessageParseException.badField(in, "no content is allowed here");
            }
            return value;
        }

        @Override
        public void write(JsonGenerator out, V value) throws IOException {
            out.writeNull();
        }
    }
}

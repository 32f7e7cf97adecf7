package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.timecoin.node.wire.WireLimits;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a record as an object with named fields or as a tuple. CBOR omits the names unless the record has extension
 * fields, which may be absent.
 *
 * <p>As protocol.md, JSON requires, an object's fields may arrive in any order or as an array without names. Unknown
 * fields are skipped; missing and repeated ones are rejected.
 */
final class JsonStruct<R> implements JsonType<R> {
    private final boolean tuple;
    private final boolean keepsArray;
    private final List<JsonField<R, ?>> positional;
    private final List<JsonField<R, ?>> fields;
    private final Function<@Nullable Object[], R> constructor;

    /** Use {@link JsonStructs}, which checks the constructor's parameters against the fields. */
    JsonStruct(List<JsonField<R, ?>> fields, Function<@Nullable Object[], R> constructor) {
        this.tuple = fields.stream().allMatch(field -> field.name().isEmpty());
        this.keepsArray = fields.stream().allMatch(JsonField::keepsArray);
        this.positional = fields.stream().filter(field -> !field.extra()).toList();
        this.fields = List.copyOf(fields);
        this.constructor = constructor;
    }

    @Override
    public R read(JsonParser in, HeapMeter heap) throws IOException {
        @Nullable Object[] values = new @Nullable Object[fields.size()];
        if (in.currentToken() == JsonToken.START_ARRAY) {
            readArray(in, heap, values);
        } else if (in.currentToken() == JsonToken.START_OBJECT && !tuple) {
            readObject(in, heap, values);
        } else {
            throw MessageParseException.badField(in, tuple ? "an array is needed here" : "an object is needed here");
        }
        heap.chargeRecord(values.length);
        return build(in, values);
    }

    private R build(JsonParser in, @Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null) {
                values[i] = fields.get(i).whenMissing();
            }
            if (values[i] == null) {
                throw MessageParseException.badField(in, "missing field " + fields.get(i).name());
            }
        }
        try {
            return constructor.apply(values);
        } catch (IllegalArgumentException e) {
            throw MessageParseException.badField(in, String.valueOf(e.getMessage()));
        }
    }

    private void readObject(JsonParser in, HeapMeter heap, @Nullable Object[] values) throws IOException {
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = JsonTypes.requireText(in, in.currentName(), WireLimits.TEXT);
            int index = indexOf(name);
            in.nextToken();
            if (index < 0) {
                in.skipChildren();
            } else if (values[index] != null) {
                throw MessageParseException.badField(in, "repeated field");
            } else {
                values[index] = fields.get(index).type().read(in, heap);
            }
        }
    }

    /** Reads the array form, which has every protocol v1 field and no extension fields; those need names. */
    private void readArray(JsonParser in, HeapMeter heap, @Nullable Object[] values) throws IOException {
        for (int i = 0; i < fields.size() && !fields.get(i).extra(); i++) {
            if (in.nextToken() == JsonToken.END_ARRAY) {
                throw MessageParseException.badField(in, "too few elements");
            }
            values[i] = fields.get(i).type().read(in, heap);
        }
        if (in.nextToken() != JsonToken.END_ARRAY) {
            throw MessageParseException.badField(in, "too many elements");
        }
    }

    private int indexOf(String name) {
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void write(JsonGenerator out, R value) throws IOException {
        if (tuple || (out.canWriteBinaryNatively() && keepsArray && !hasExtension(value))) {
            out.writeStartArray(value, positional.size());
            for (JsonField<R, ?> field : positional) {
                field.write(out, value);
            }
            out.writeEndArray();
        } else {
            writeObject(out, value);
        }
    }

    private boolean hasExtension(R value) {
        for (int i = positional.size(); i < fields.size(); i++) {
            if (fields.get(i).isPresent().test(value)) {
                return true;
            }
        }
        return false;
    }

    private void writeObject(JsonGenerator out, R value) throws IOException {
        out.writeStartObject();
        for (JsonField<R, ?> field : fields) {
            if (field.isPresent().test(value)) {
                out.writeFieldName(field.name());
                field.write(out, value);
            }
        }
        out.writeEndObject();
    }
}

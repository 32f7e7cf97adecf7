package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.timecoin.node.wire.WireLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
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
    private final boolean hasExtras;
    private final List<Field<R>> fields;
    private final Function<Row, R> maker;

    private JsonStruct(boolean tuple, List<Field<R>> fields, Function<Row, R> maker) {
        this.tuple = tuple;
        this.hasExtras = fields.stream().anyMatch(Field::extra);
        this.fields = List.copyOf(fields);
        this.maker = maker;
    }

    /**
     * Defines a record with named fields.
     *
     * @param declaration declares the fields in wire order and returns the function that builds the record
     */
    static <R> JsonType<R> named(Function<Fields<R>, Function<Row, R>> declaration) {
        Fields<R> fields = new Fields<>();
        Function<Row, R> maker = declaration.apply(fields);
        return new JsonStruct<>(false, fields.declared, maker);
    }

    /** Defines a record with unnamed fields, encoded as an array of exactly that length. */
    static <R> JsonType<R> tuple(Function<Fields<R>, Function<Row, R>> declaration) {
        Fields<R> fields = new Fields<>();
        Function<Row, R> maker = declaration.apply(fields);
        return new JsonStruct<>(true, fields.declared, maker);
    }

    @Override
    public R read(JsonParser in) throws IOException {
        @Nullable Object[] values = new @Nullable Object[fields.size()];
        if (in.currentToken() == JsonToken.START_ARRAY) {
            readArray(in, values);
        } else if (in.currentToken() == JsonToken.START_OBJECT && !tuple) {
            readObject(in, values);
        } else {
            throw MessageParseException.badField(
                    in, tuple ? "an array is needed here" : "an object is needed here");
        }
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
            return maker.apply(new Row(values));
        } catch (IllegalArgumentException e) {
            throw MessageParseException.badField(in, String.valueOf(e.getMessage()));
        }
    }

    private void readObject(JsonParser in, @Nullable Object[] values) throws IOException {
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = JsonTypes.requireText(in, in.currentName(), WireLimits.TEXT);
            int index = indexOf(name);
            in.nextToken();
            if (index < 0) {
                in.skipChildren();
            } else if (values[index] != null) {
                throw MessageParseException.badField(in, "repeated field");
            } else {
                values[index] = fields.get(index).type().read(in);
            }
        }
    }

    /** Reads the array form, which has every protocol v1 field and no extension fields; those need names. */
    private void readArray(JsonParser in, @Nullable Object[] values) throws IOException {
        for (int i = 0; i < fields.size() && !fields.get(i).extra(); i++) {
            if (in.nextToken() == JsonToken.END_ARRAY) {
                throw MessageParseException.badField(in, "too few elements");
            }
            values[i] = fields.get(i).type().read(in);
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
        if (tuple || (out.canWriteBinaryNatively() && !hasExtras)) {
            out.writeStartArray(value, fields.size());
            for (Field<R> field : fields) {
                field.writer().write(out, value);
            }
            out.writeEndArray();
        } else {
            writeObject(out, value);
        }
    }

    private void writeObject(JsonGenerator out, R value) throws IOException {
        out.writeStartObject();
        for (Field<R> field : fields) {
            if (field.isThere().test(value)) {
                out.writeFieldName(field.name());
                field.writer().write(out, value);
            }
        }
        out.writeEndObject();
    }

    private interface FieldWriter<R> {
        void write(JsonGenerator out, R value) throws IOException;
    }

    /**
     * The definition of one field.
     *
     * @param extra whether it is an extension to protocol v1
     * @param whenMissing the default value, or null if the field is required
     * @param isThere whether a record has a value for it
     * @param writer writes the value without its name
     */
    private record Field<R>(
            String name,
            boolean extra,
            JsonType<?> type,
            @Nullable Object whenMissing,
            Predicate<R> isThere,
            FieldWriter<R> writer) {}

    /** The index of a declared field's value in a row. */
    record Key<T>(int index, JsonType<T> type) {}

    /** Collects field declarations. */
    static final class Fields<R> {
        private final List<Field<R>> declared = new ArrayList<>();

        /** Declares a required field. */
        <T> Key<T> required(String name, JsonType<T> type, Function<R, T> get) {
            return add(name, type, null, get);
        }

        /** Declares a protocol v1 field that may be missing or null; an absent value is written as null. */
        <T> Key<Optional<T>> optional(String name, JsonType<T> type, Function<R, Optional<T>> get) {
            JsonType<Optional<T>> nullable = JsonTypes.optional(type);
            return add(name, nullable, Optional.empty(), get);
        }

        /** Declares an extension field, which reference nodes ignore; it is written only when present. */
        <T> Key<Optional<T>> extra(String name, JsonType<T> type, Function<R, Optional<T>> get) {
            JsonType<Optional<T>> present = type.map(Optional::of, Optional::orElseThrow);
            return add(
                    new Field<>(
                            name,
                            true,
                            present,
                            Optional.empty(),
                            value -> get.apply(value).isPresent(),
                            (out, value) -> present.write(out, get.apply(value))),
                    present);
        }

        /** Declares a tuple element. */
        <T> Key<T> element(JsonType<T> type, Function<R, T> get) {
            return add("element " + declared.size(), type, null, get);
        }

        private <T> Key<T> add(
                String name, JsonType<T> type, @Nullable Object whenMissing, Function<R, T> get) {
            return add(
                    new Field<>(
                            name,
                            false,
                            type,
                            whenMissing,
                            _ -> true,
                            (out, value) -> type.write(out, get.apply(value))),
                    type);
        }

        private <T> Key<T> add(Field<R> field, JsonType<T> type) {
            declared.add(field);
            return new Key<>(declared.size() - 1, type);
        }
    }

    /** The values of one record's fields. */
    static final class Row {
        private final @Nullable Object[] values;

        private Row(@Nullable Object[] values) {
            this.values = values;
        }

        /** Returns the value that was read for a field. */
        // A Key<T> is only created together with the field whose JsonType<T> fills its slot.
        @SuppressWarnings({"unchecked", "NullAway"})
        <T> T get(Key<T> key) {
            return (T) values[key.index()];
        }
    }
}

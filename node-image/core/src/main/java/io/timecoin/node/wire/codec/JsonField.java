package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Defines the encoding of one field, of type {@code T}, in a record of type {@code R}.
 *
 * @param name empty for a tuple element
 * @param extra whether it is an extension to protocol v1
 * @param keepsArray whether its record has no names in CBOR while this extension is absent
 * @param whenMissing the default value, or null if the field is required
 * @param isPresent whether a record has a value to write
 */
record JsonField<R, T>(
        String name,
        JsonType<T> type,
        Function<R, T> get,
        boolean extra,
        boolean keepsArray,
        @Nullable T whenMissing,
        Predicate<R> isPresent) {
    /** A required field. */
    static <R, T> JsonField<R, T> field(String name, JsonType<T> type, Function<R, T> get) {
        return new JsonField<>(name, type, get, false, true, null, _ -> true);
    }

    /** A protocol v1 field that may be missing or null; an absent value is written as null. */
    static <R, T> JsonField<R, Optional<T>> optional(String name, JsonType<T> type, Function<R, Optional<T>> get) {
        JsonType<Optional<T>> nullable = JsonTypes.optional(type);
        return new JsonField<>(name, nullable, get, false, true, Optional.empty(), _ -> true);
    }

    /** An extension field, which reference nodes ignore; it is written only when present. */
    static <R, T> JsonField<R, Optional<T>> extra(String name, JsonType<T> type, Function<R, Optional<T>> get) {
        return extension(name, type, get, false);
    }

    /**
     * An extension field of a record that a release has sent without any, and whose bytes without it must stay the
     * same.
     */
    static <R, T> JsonField<R, Optional<T>> appended(String name, JsonType<T> type, Function<R, Optional<T>> get) {
        return extension(name, type, get, true);
    }

    private static <R, T> JsonField<R, Optional<T>> extension(
            String name, JsonType<T> type, Function<R, Optional<T>> get, boolean keepsArray) {
        JsonType<Optional<T>> present = type.map(Optional::of, Optional::orElseThrow);
        return new JsonField<>(
                name, present, get, true, keepsArray, Optional.empty(), owner -> get.apply(owner).isPresent());
    }

    /** A tuple element. A record of elements is encoded as an array of exactly that length. */
    static <R, T> JsonField<R, T> element(JsonType<T> type, Function<R, T> get) {
        return field("", type, get);
    }

    /** Writes the field's value without its name. */
    void write(JsonGenerator out, R owner) throws IOException {
        type.write(out, get.apply(owner));
    }

    /** Restores the type of a value that this field has read. */
    @SuppressWarnings({"unchecked", "NullAway"}) // JsonStruct has rejected missing values
    T cast(@Nullable Object value) {
        return (T) value;
    }
}

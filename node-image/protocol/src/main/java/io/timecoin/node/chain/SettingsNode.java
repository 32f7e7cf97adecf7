package io.timecoin.node.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value in a settings file. Validation errors include its path.
 *
 * @param path such as {@code genesis.members[2].tier}
 */
record SettingsNode(String path, JsonNode node) {
    /** Returns a required field. */
    SettingsNode field(String name) {
        JsonNode value = node.path(name);
        SettingsNode field = new SettingsNode(path + "." + name, value);
        if (value.isMissingNode()) {
            throw field.invalid("is missing");
        }
        return field;
    }

    /** Returns an optional field. */
    Optional<SettingsNode> optional(String name) {
        return node.has(name) ? Optional.of(field(name)) : Optional.empty();
    }

    /** Requires an object that has no fields other than these. */
    void requireOnly(String... known) {
        if (!node.isObject()) {
            throw invalid("must be an object");
        }
        for (var field : node.properties()) {
            if (!Arrays.asList(known).contains(field.getKey())) {
                throw new SettingsNode(path + "." + field.getKey(), field.getValue())
                        .invalid("is unknown; known fields: " + String.join(", ", known));
            }
        }
    }

    /** Returns a string of 1 to {@code limit} characters. */
    String text(int limit) {
        String text = node.textValue();
        if (text == null || text.isEmpty() || text.length() > limit) {
            throw invalid("must be a string of 1 to " + limit + " characters");
        }
        return text;
    }

    /** Returns an integer within inclusive bounds. */
    long integer(long least, long most) {
        boolean fits = node.isIntegralNumber() && node.canConvertToLong();
        if (!fits || node.longValue() < least || node.longValue() > most) {
            throw invalid("must be a whole number from " + least + " to " + most);
        }
        return node.longValue();
    }

    /** Returns the elements of an array of at most {@code limit} elements. */
    List<SettingsNode> elements(int limit) {
        if (!node.isArray() || node.size() > limit) {
            throw invalid("must be an array of at most " + limit + " elements");
        }
        return IntStream.range(0, node.size())
                .mapToObj(i -> new SettingsNode(path + "[" + i + "]", node.get(i)))
                .toList();
    }

    /** Converts a string value. The conversion reports errors with IllegalArgumentException. */
    <T> T convert(Function<String, T> conversion) {
        String text = node.textValue();
        if (text == null) {
            throw invalid("must be a string");
        }
        return check(() -> conversion.apply(text));
    }

    /** Runs a validating supplier, and prefixes its error with this path unless the error already has one. */
    <T> T check(Supplier<T> value) {
        try {
            return value.get();
        } catch (InvalidSettingException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(path + ": " + e.getMessage(), e);
        }
    }

    private InvalidSettingException invalid(String problem) {
        return new InvalidSettingException(path + " " + problem, null);
    }

    /** A validation error whose message includes the path. */
    private static final class InvalidSettingException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private InvalidSettingException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}

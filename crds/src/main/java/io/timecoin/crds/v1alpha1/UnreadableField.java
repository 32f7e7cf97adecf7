package io.timecoin.crds.v1alpha1;

import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A value that the schema admits but the Java types cannot hold. The schema leaves volumes and init containers open,
 * and its integers have 64 bits.
 *
 * @param steps from the root of the document to the value
 * @param message what is wrong with the value
 */
public record UnreadableField(List<JsonMappingException.Reference> steps, String message) {
    /** A message may quote the value, and has to fit into a condition and an event. In characters. */
    private static final int MAX_MESSAGE = 200;

    public UnreadableField {
        steps = List.copyOf(steps);
        message = message.length() > MAX_MESSAGE ? message.substring(0, MAX_MESSAGE) : message;
    }

    /** The field at which the conversion of a JSON tree failed. */
    public static UnreadableField of(IllegalArgumentException failure) {
        return failure.getCause() instanceof JsonMappingException mapping
                ? new UnreadableField(mapping.getPath(), describe(mapping))
                : new UnreadableField(List.of(), String.valueOf(failure.getMessage()));
    }

    /** The path as Kubernetes writes it, such as {@code spec.masternodes[1].name}. */
    public String path() {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : steps) {
            if (step.getFieldName() == null) {
                path.append('[').append(step.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : ".").append(step.getFieldName());
            }
        }
        return path.toString();
    }

    private static String describe(JsonMappingException failure) {
        if (failure.getCause() instanceof InputCoercionException overflow) {
            return "must be " + expected(overflow.getTargetType());
        }
        if (failure instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return "must be " + expected(mismatch.getTargetType());
        }
        return Optional.ofNullable(failure.getCause())
                .map(Throwable::getMessage)
                .orElseGet(() -> String.valueOf(failure.getOriginalMessage()));
    }

    private static String expected(Class<?> type) {
        if (Collection.class.isAssignableFrom(type)) {
            return "a list";
        }
        if (type == int.class || type == Integer.class) {
            return "an integer up to " + Integer.MAX_VALUE;
        }
        if (type == long.class || type == Long.class) {
            return "an integer";
        }
        if (type == boolean.class || type == Boolean.class) {
            return "true or false";
        }
        if (type == String.class) {
            return "a string";
        }
        return type.isEnum() ? "a value that this version knows" : "an object";
    }
}

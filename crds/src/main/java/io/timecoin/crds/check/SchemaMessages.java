package io.timecoin.crds.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Turns schema violations into readable messages that say what is wrong and what is allowed. */
final class SchemaMessages {

    /** Longer values are truncated in messages. */
    private static final int SHOWN_CHARACTERS = 80;

    private SchemaMessages() {}

    /**
     * The message of an error.
     *
     * @param schema the schema of the field
     */
    static String of(Error error, JsonNode schema) {
        JsonNode value = error.getInstanceNode();
        return switch (error.getKeyword()) {
            case "additionalProperties" -> "unknown field; known here: " + knownFields(schema);
            case "required" -> "is required";
            case "type" -> abbreviate(value) + " is not allowed: it must be " + kind(schema);
            case "enum" -> abbreviate(value) + " is not allowed: it must be " + allowed(schema);
            case "pattern" ->
                    abbreviate(value)
                            + " is not allowed"
                            + suggestWithoutSpaces(value, schema)
                            + purpose(schema)
                            + " (form "
                            + schema.path("pattern").asText()
                            + ")";
            case "format" -> abbreviate(value) + " is not a " + schema.path("format").asText();
            case "minimum", "maximum" ->
                    abbreviate(value) + " is not allowed: it must be " + range(schema);
            case "minLength", "maxLength" ->
                    abbreviate(value)
                            + " has "
                            + value.asText().length()
                            + " characters: "
                            + bounds(schema, "minLength", "maxLength");
            case "minItems", "maxItems" ->
                    "has " + value.size() + " items: " + bounds(schema, "minItems", "maxItems");
            case "minProperties", "maxProperties" ->
                    "has "
                            + value.size()
                            + " entries: "
                            + bounds(schema, "minProperties", "maxProperties");
            default -> error.getMessage();
        };
    }

    /** Suggests the valid form of a value such as {@code 10 Gi}, which Kubernetes rejects because of the space. */
    private static String suggestWithoutSpaces(JsonNode value, JsonNode schema) {
        String joined = value.asText().replace(" ", "");
        return !joined.equals(value.asText()) && joined.matches(schema.path("pattern").asText())
                ? " (write " + joined + ")"
                : "";
    }

    private static String knownFields(JsonNode schema) {
        return schema.path("properties").properties().stream()
                .map(field -> field.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String kind(JsonNode schema) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
            return "a whole number or a string";
        }
        return switch (schema.path("type").asText()) {
            case "integer" -> "a whole number";
            case "number" -> "a number";
            case "boolean" -> "true or false";
            case "string" -> "a quoted string" + purpose(schema);
            case "array" -> "a list";
            default -> "an object with the fields: " + knownFields(schema);
        };
    }

    private static String allowed(JsonNode schema) {
        return StreamSupport.stream(schema.path("enum").spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(" or "));
    }

    private static String purpose(JsonNode schema) {
        String description = schema.path("description").asText();
        return description.isEmpty() ? "" : ": " + description;
    }

    private static String range(JsonNode schema) {
        return bounds(schema, "minimum", "maximum");
    }

    private static String bounds(JsonNode schema, String lowest, String highest) {
        boolean low = schema.has(lowest);
        boolean high = schema.has(highest);
        if (low && high) {
            return "from " + number(schema, lowest) + " to " + number(schema, highest);
        }
        return low ? number(schema, lowest) + " or more" : number(schema, highest) + " or less";
    }

    /** Formats a bound without the trailing zero that the CRD generator writes, as in 1000.0. */
    private static String number(JsonNode schema, String name) {
        return schema.path(name).decimalValue().stripTrailingZeros().toPlainString();
    }

    private static String abbreviate(JsonNode value) {
        String text = value.toString();
        return text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "…";
    }
}

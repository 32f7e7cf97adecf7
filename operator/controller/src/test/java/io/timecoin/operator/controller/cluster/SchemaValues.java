package io.timecoin.operator.controller.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Extreme values for an OpenAPI schema, and arbitrary ones where the schema is open. They may still violate a CEL rule.
 */
record SchemaValues(Random random) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** Includes a match for each pattern in the CRD. */
    private static final List<String> TEXTS =
            List.of(
                    "",
                    " ",
                    "a",
                    "0",
                    "-1",
                    "a.b-c",
                    "%s {}",
                    "ü\n\"",
                    "../..",
                    "0s",
                    "1ms",
                    "0.001s",
                    "999999h 999999h",
                    "1e99",
                    "99999Ei",
                    "100%",
                    "23:59",
                    "UTC",
                    "@daily",
                    "99 99 99 99 99",
                    "0 0 31 2 *",
                    "0001-01-01T00:00:00Z",
                    "9999-12-31T23:59:59Z",
                    "2026-02-30T00:00:00Z",
                    "host:0",
                    "host:99999",
                    "[::]:1",
                    "0.0.0.0/0",
                    "gold-0",
                    "gold-99",
                    "f".repeat(64),
                    "0".repeat(64),
                    "a".repeat(63),
                    "a".repeat(253),
                    "TIME_LOG_FORMAT",
                    "TIME0" + "1".repeat(33),
                    "a@sha256:" + "0".repeat(64));

    private static final List<Long> NUMBERS =
            List.of(0L, 1L, -1L, 3_000_000_000L, (long) Integer.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE);

    /** Sets one field at any depth of an object. */
    void mutate(ObjectNode object, JsonNode schema) {
        Map.Entry<String, JsonNode> field = any(List.copyOf(schema.path("properties").properties()));
        JsonNode known = object.path(field.getKey());
        if (known instanceof ObjectNode block && field.getValue().has("properties")) {
            mutate(block, field.getValue());
        } else if (known.path(0) instanceof ObjectNode first && field.getValue().at("/items").has("properties")) {
            mutate(first, field.getValue().path("items"));
        } else {
            object.set(field.getKey(), of(field.getValue()));
        }
    }

    private JsonNode of(JsonNode schema) {
        if (schema.has("enum")) {
            return any(schema.path("enum").valueStream().toList());
        }
        return switch (schema.path("type").asText()) {
            case "object" -> object(schema);
            case "array" -> array(schema);
            case "string" -> text(schema);
            case "integer", "number" -> number(schema);
            case "boolean" -> JSON.booleanNode(random.nextBoolean());
            default -> random.nextBoolean() ? text(schema) : number(schema);
        };
    }

    private ObjectNode object(JsonNode schema) {
        ObjectNode object = JSON.objectNode();
        List<String> required = schema.path("required").valueStream().map(JsonNode::asText).toList();
        schema.path("properties")
                .forEachEntry((name, field) -> {
                    if (required.contains(name) || random.nextInt(3) == 0) {
                        object.set(name, of(field));
                    }
                });
        if (schema.path("additionalProperties").isObject()) {
            object.set(any(List.of("memory", "cpu", any(TEXTS))), of(schema.path("additionalProperties")));
        }
        if (schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
            object.set(
                    any(List.of("command", "env", "ports", "resources", "secret", "emptyDir", "unknown")), anything(2));
        }
        return object;
    }

    private ArrayNode array(JsonNode schema) {
        ArrayNode array = JSON.arrayNode();
        for (int count = random.nextInt(3); count > 0; count--) {
            array.add(of(schema.path("items")));
        }
        return array;
    }

    private JsonNode text(JsonNode schema) {
        Pattern pattern = Pattern.compile(schema.path("pattern").asText(""));
        List<String> fitting =
                TEXTS.stream()
                        .filter(text -> pattern.matcher(text).find())
                        .filter(text -> text.length() <= schema.path("maxLength").asInt(Integer.MAX_VALUE))
                        .toList();
        return JSON.textNode(any(fitting.isEmpty() ? TEXTS : fitting));
    }

    private JsonNode number(JsonNode schema) {
        return JSON.numberNode(
                Math.clamp(
                        any(NUMBERS),
                        schema.path("minimum").asLong(Long.MIN_VALUE),
                        schema.path("maximum").asLong(Long.MAX_VALUE)));
    }

    private JsonNode anything(int depth) {
        return switch (random.nextInt(depth > 0 ? 6 : 4)) {
            case 0 -> JSON.textNode(any(TEXTS));
            case 1 -> JSON.numberNode(any(NUMBERS));
            case 2 -> JSON.booleanNode(true);
            case 3 -> JSON.nullNode();
            case 4 -> JSON.arrayNode().add(anything(depth - 1));
            default -> JSON.objectNode().set(any(List.of("name", "limits", "sizeLimit")), anything(depth - 1));
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

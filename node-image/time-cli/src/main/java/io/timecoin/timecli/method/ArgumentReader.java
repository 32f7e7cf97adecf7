package io.timecoin.timecli.method;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.timecoin.api.Amounts;
import io.timecoin.api.ApiMethod;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.InputParser;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Converts a command-line argument to JSON according to the parameter's schema. */
final class ArgumentReader {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");

    private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

    private final JsonNode schemas;

    /** Resolves {@code $ref} in {@code schemas}, by name. */
    ArgumentReader(JsonNode schemas) {
        this.schemas = schemas;
    }

    JsonNode read(ApiMethod.Parameter parameter, String text) {
        Set<String> types = types(parameter.schema());
        String token = InputParser.token(text);
        if (types.contains("integer") && NUMBER.matcher(token).matches()) {
            return LongNode.valueOf(Long.parseLong(token));
        }
        if (types.contains("string")) {
            return TextNode.valueOf(token);
        }
        if (types.contains("boolean") && (text.equals("true") || text.equals("false"))) {
            return BooleanNode.valueOf(text.equals("true"));
        }
        if (types.contains("number")) {
            return decimal(parameter, text);
        }
        if (types.contains("array") && !text.strip().startsWith("[")) {
            return list(text);
        }
        if (types.contains("array") || types.contains("object")) {
            return json(parameter, text);
        }
        throw invalid(parameter, text, "must be " + String.join(" or ", types));
    }

    private static JsonNode decimal(ApiMethod.Parameter parameter, String text) {
        try {
            return DecimalNode.valueOf(Amounts.decimal(Amounts.units(text)));
        } catch (IllegalArgumentException e) {
            throw invalid(parameter, text, String.valueOf(e.getMessage()));
        }
    }

    /** Parses a list separated by white space or commas, as other commands print them. */
    private static JsonNode list(String text) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        SEPARATOR.splitAsStream(text).map(InputParser::token).filter(item -> !item.isEmpty()).forEach(list::add);
        return list;
    }

    private static JsonNode json(ApiMethod.Parameter parameter, String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            throw invalid(parameter, text, "must be JSON: " + e.getOriginalMessage());
        }
    }

    private Set<String> types(JsonNode schema) {
        Set<String> types = new TreeSet<>();
        if (schema.path("type").isTextual()) {
            types.add(schema.path("type").textValue());
        }
        if (schema.has("enum")) {
            types.add("string");
        }
        schema.path("oneOf").forEach(choice -> types.addAll(types(choice)));
        String reference = schema.path("$ref").asText();
        if (!reference.isEmpty()) {
            types.addAll(types(schemas.path(reference.substring(reference.lastIndexOf('/') + 1))));
        }
        return types;
    }

    private static CommandException invalid(ApiMethod.Parameter parameter, String text, String what) {
        return CommandException.badInput(parameter.name() + ": \"" + text + "\": " + what);
    }
}

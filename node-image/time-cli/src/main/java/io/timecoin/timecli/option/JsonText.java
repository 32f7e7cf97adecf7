package io.timecoin.timecli.option;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.Table;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Renders JSON as readable text: an object as name-value lines, a list of objects as a table. */
public final class JsonText {
    private JsonText() {}

    public static List<String> lines(JsonNode value) {
        return lines(value, Table.UNLIMITED);
    }

    /** Returns the lines, with tables within a width in characters. */
    static List<String> lines(JsonNode value, int maxWidth) {
        if (value.isObject()) {
            return object(value, maxWidth);
        }
        if (value.isArray()) {
            return list(value, maxWidth);
        }
        return List.of(value.asText());
    }

    /** Returns a copy in which an amount of zero has the same eight places as the amounts beside it, not one. */
    public static JsonNode withAlignedZeros(JsonNode value) {
        JsonNode copy = value.deepCopy();
        alignZeros(copy);
        return copy;
    }

    private static void alignZeros(JsonNode value) {
        int places = Amounts.decimal(1).scale();
        if (value instanceof ObjectNode object
                && object.valueStream().anyMatch(one -> one.isBigDecimal() && one.decimalValue().scale() == places)) {
            object.properties().stream()
                    .filter(field -> field.getValue().isBigDecimal() && field.getValue().decimalValue().signum() == 0)
                    .forEach(field -> field.setValue(DecimalNode.valueOf(BigDecimal.valueOf(0, places))));
        }
        value.forEach(JsonText::alignZeros);
    }

    private static List<String> object(JsonNode object, int maxWidth) {
        int width =
                object.properties().stream()
                        .filter(field -> isInline(field.getValue()))
                        .mapToInt(field -> field.getKey().length())
                        .reduce(0, Math::max);
        return object.properties().stream()
                .flatMap(field -> field(field.getKey(), field.getValue(), width, maxWidth))
                .toList();
    }

    private static Stream<String> field(String name, JsonNode value, int width, int maxWidth) {
        if (isInline(value)) {
            return Stream.of(name + " ".repeat(width - name.length() + 2) + inline(value));
        }
        return Stream.concat(Stream.of("", name + ":"), lines(value, maxWidth - 2).stream().map(line -> "  " + line));
    }

    private static List<String> list(JsonNode list, int maxWidth) {
        if (list.isEmpty()) {
            return List.of("none");
        }
        if (!list.valueStream().allMatch(JsonNode::isObject)) {
            return list.valueStream().map(JsonText::inline).toList();
        }
        Set<String> columns = new LinkedHashSet<>();
        list.forEach(row -> row.fieldNames().forEachRemaining(columns::add));
        return new Table(
                        columns.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList(),
                        list.valueStream()
                                .map(row -> columns.stream().map(name -> inline(row.path(name))).toList())
                                .toList())
                .lines(maxWidth);
    }

    /** Whether a value is printed on the same line as its name: scalars and empty containers are. */
    private static boolean isInline(JsonNode value) {
        return value.isValueNode() || value.isEmpty();
    }

    private static String inline(JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return "-";
        }
        if (value.isValueNode()) {
            return value.isBigDecimal() ? value.decimalValue().toPlainString() : value.asText();
        }
        return value.isEmpty() ? "-" : value.toString();
    }
}

package io.timecoin.crds.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Finds empty list items. The schema misses them in free-form parts, such as init containers. */
final class EmptyItems {
    private EmptyItems() {}

    static List<Problem> in(JsonNode document) {
        List<Problem> problems = new ArrayList<>();
        collect(document, FieldPath.ROOT, problems);
        return problems;
    }

    private static void collect(JsonNode value, String path, List<Problem> problems) {
        value.forEachEntry((name, field) -> collect(field, FieldPath.field(path, name), problems));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            String item = FieldPath.item(path, i);
            if (Defaulting.isEmpty(value.get(i))) {
                problems.add(new Problem(item, "is empty: give it a value, or remove it from the list"));
            }
            collect(value.get(i), item, problems);
        }
    }
}

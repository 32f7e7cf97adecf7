package io.timecoin.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** docs/reference/timenetwork.md lists every field as the CRD describes it. */
class FieldsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/timenetwork.md");
    private static final String BEGIN = "<!-- fields -->\n";

    @Test
    void thePageListsTheFieldsOfTheDefinition() throws IOException {
        JsonNode schema =
                new YAMLMapper()
                        .readTree(Path.of("timenetworks.time-coin.io.yaml").toFile())
                        .at("/spec/versions/0/schema/openAPIV3Schema");
        StringBuilder fields = new StringBuilder();
        for (String block : List.of("spec", "status")) {
            fields.append("\n## %s\n\n| field | type | default | meaning |\n".formatted(block))
                    .append("|---|---|---|---|\n");
            rows(schema.at("/properties/" + block), "").forEach(fields::append);
        }
        String page = Files.readString(PAGE);
        String head = page.substring(0, page.indexOf(BEGIN) + BEGIN.length());

        if (Boolean.getBoolean("docs.update")) {
            page = head + fields;
            Files.writeString(PAGE, page);
        }

        assertThat(page)
                .as("%s is out of date; renew it: mvn -pl crds test -Dtest=FieldsPageTest -Ddocs.update=true", PAGE)
                .isEqualTo(head + fields);
    }

    private static List<String> rows(JsonNode schema, String path) {
        List<String> rows = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            JsonNode type = field.getValue();
            String name = path + field.getKey();
            rows.add(row(name, type));
            rows.addAll(rows(type, name + "."));
            rows.addAll(rows(type.path("items"), name + "[]."));
        }
        return rows;
    }

    private static String row(String name, JsonNode schema) {
        JsonNode standard = schema.path("default");
        boolean shown = standard.isValueNode();
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        name,
                        type(schema),
                        shown ? "`" + standard.asText() + "`" : "",
                        schema.path("description").asText().replace("|", "\\|"));
    }

    private static String type(JsonNode schema) {
        List<String> choices = new ArrayList<>();
        schema.path("enum").forEach(choice -> choices.add(choice.asText()));
        if (!choices.isEmpty()) {
            return String.join(", ", choices);
        }
        return schema.path("x-kubernetes-int-or-string").asBoolean()
                ? "integer or string"
                : schema.path("type").asText("any");
    }
}

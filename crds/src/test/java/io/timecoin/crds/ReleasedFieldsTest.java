package io.timecoin.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every released TimeNetwork field still exists with the same meaning. New fields may be added. */
class ReleasedFieldsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/fields.txt");

    private final SortedSet<String> today = new TreeSet<>();

    @Test
    void everyReleasedFieldIsThereWithItsTypeValuesAndDefault() throws IOException {
        JsonNode spec = new YAMLMapper().readTree(Path.of("timenetworks.time-coin.io.yaml").toFile()).path("spec");
        for (JsonNode version : spec.path("versions")) {
            String name = version.path("name").asText();
            addFields(name, version.at("/schema/openAPIV3Schema"));
            for (JsonNode column : version.path("additionalPrinterColumns")) {
                today.add(
                        "column %s shows %s%s"
                                .formatted(column.path("name").asText(), name, column.path("jsonPath").asText()));
            }
        }
        if (Boolean.getBoolean("released.update")) {
            Files.write(RELEASED, today);
        }

        assertThat(Files.readAllLines(RELEASED))
                .as("lines of %s that the CRD no longer keeps", RELEASED)
                .hasSizeGreaterThan(500)
                .filteredOn(line -> !today.contains(line))
                .isEmpty();
    }

    private void addFields(String path, JsonNode schema) {
        JsonNode required = schema.path("required");
        schema.path("properties")
                .properties()
                .forEach(field -> {
                    String place = path + "." + field.getKey();
                    if (required.valueStream().noneMatch(name -> name.asText().equals(field.getKey()))) {
                        today.add(place + " may be left out");
                    }
                    add(place, field.getValue());
                });
    }

    private void add(String place, JsonNode schema) {
        boolean mixed = schema.path("x-kubernetes-int-or-string").asBoolean();
        today.add(place + " is " + (mixed ? "integer or string" : schema.path("type").asText()));
        schema.path("enum").forEach(value -> today.add(place + " may be " + value));
        if (schema.has("default")) {
            today.add(place + " is " + schema.path("default") + " by default");
        }
        if (schema.has("items")) {
            add(place + "[]", schema.path("items"));
        }
        if (schema.has("additionalProperties")) {
            add(place + "{}", schema.path("additionalProperties"));
        }
        addFields(place, schema);
    }
}

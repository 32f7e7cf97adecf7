package io.timecoin.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every released method keeps its parameters and result fields. New ones may be added. */
class ReleasedMethodsTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/methods.txt");

    private final OpenRpc document = OpenRpc.read();
    private final SortedSet<String> today = new TreeSet<>();

    @Test
    void everyReleasedMethodIsThereWithItsParametersAndTheFieldsOfItsAnswer() throws IOException {
        document.methods().forEach(this::add);
        if (Boolean.getBoolean("released.update")) {
            Files.write(RELEASED, today);
        }

        assertThat(Files.readAllLines(RELEASED))
                .as("lines of %s that the OpenRPC document no longer keeps", RELEASED)
                .hasSizeGreaterThan(500)
                .filteredOn(line -> !today.contains(line))
                .isEmpty();
    }

    private void add(ApiMethod method) {
        method.command().ifPresent(name -> today.add(method.name() + " is the command " + name));
        List<ApiMethod.Parameter> parameters = method.parameters();
        for (int i = 0; i < parameters.size(); i++) {
            ApiMethod.Parameter parameter = parameters.get(i);
            String place = method.name() + "(" + parameter.name() + ")";
            today.add(place + " is number " + (i + 1));
            if (!parameter.required()) {
                today.add(place + " may be left out");
            }
            add(place, parameter.schema());
        }
        add(method.name(), method.result());
    }

    private void add(String place, JsonNode schema) {
        if (schema.has("$ref")) {
            add(place, document.document().at(schema.path("$ref").asText().substring(1)));
            return;
        }
        schema.path("oneOf").forEach(one -> add(place, one));
        schema.path("enum").forEach(value -> today.add(place + " may be " + value));
        if (schema.has("const")) {
            today.add(place + " may be " + schema.path("const"));
        }
        if (schema.has("type")) {
            today.add(place + " is " + schema.path("type").asText());
        }
        if (schema.has("items")) {
            add(place + "[]", schema.path("items"));
        }
        schema.path("required").forEach(field -> today.add(place + "." + field.asText() + " is always there"));
        schema.path("properties").properties().forEach(field -> add(place + "." + field.getKey(), field.getValue()));
    }
}

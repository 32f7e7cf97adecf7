package io.timecoin.operator.controller.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.timecoin.crds.check.CheckResult;
import io.timecoin.crds.check.TimeNetworkChecker;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Every spec field is classified and behaves according to its class. A field that changed the Pods without a new
 * revision would never be rolled out.
 */
class SpecFieldsTest {
    private static final String FIELDS = "src/test/resources/spec-fields.csv";
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();
    private static final String NETWORK =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet}
            spec:
              image: time-node:1.0.0
              chain: {network: Testnet, blockInterval: 2s, admission: Free}
              rollout: {canary: 1}
              masternodes:
              - {name: gold, tier: Gold, replicas: 4, volumes: [{name: extra, emptyDir: {}}]}
            """;

    enum Effect {
        /** A change creates a new revision, which is rolled out. */
        RESTARTING,
        /** A change affects no Pod template. */
        LIVE,
        /** A change is rejected. */
        IMMUTABLE
    }

    @Test
    void everyFieldOfTheCrdIsClassified() throws IOException {
        Set<String> classified =
                Files.readAllLines(Path.of(FIELDS)).stream()
                        .map(line -> "/" + line.split(" ~ ", -1)[0])
                        .collect(Collectors.toSet());
        JsonNode spec =
                YAML.readTree(Path.of("../../crds/timenetworks.time-coin.io.yaml").toFile())
                        .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");

        assertThat(unclassified("", spec, classified)).as("fields that %s lacks", FIELDS).isEmpty();
    }

    private static Stream<String> unclassified(String path, JsonNode schema, Set<String> classified) {
        if (classified.contains(path)) {
            return Stream.empty();
        }
        if (schema.has("items")) {
            return unclassified(path + "/0", schema.path("items"), classified);
        }
        return schema.has("properties")
                ? schema.path("properties")
                        .propertyStream()
                        .flatMap(field -> unclassified(path + "/" + field.getKey(), field.getValue(), classified))
                : Stream.of(path);
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(files = FIELDS, delimiter = '~', quoteCharacter = '\'')
    void changingAFieldHasItsClassifiedEffect(String path, Effect effect, String value) throws IOException {
        TimeNetwork before = accepted(CHECKER.check(YAML.readTree(NETWORK)));
        ObjectNode changed = (ObjectNode) TimeNetworkCodec.toTree(before);
        JsonPointer field = JsonPointer.compile("/spec/" + path);
        changed.withObject(field.head()).set(field.last().getMatchingProperty(), YAML.readTree(value));

        CheckResult result = CHECKER.checkUpdate(before, changed);

        RevisionContent running = RevisionContent.of(before);
        switch (effect) {
            case RESTARTING -> assertThat(RevisionContent.of(accepted(result)).id()).isNotEqualTo(running.id());
            case LIVE -> assertThat(RevisionContent.of(accepted(result))).isEqualTo(running);
            case IMMUTABLE -> assertThat(result).isInstanceOf(CheckResult.Refused.class);
        }
    }

    private static TimeNetwork accepted(CheckResult result) {
        assertThat(result).isInstanceOf(CheckResult.Accepted.class);
        return ((CheckResult.Accepted) result).network();
    }
}

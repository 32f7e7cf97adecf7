package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.cli.MisplacedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No plan and no refusal quotes a secret, whichever field of a manifest or argument of a command it was put into. */
class MisplacedSecretsTest {
    /** These would run programs, or write a file that has the secret's name into the working directory. */
    private static final String NOT_TRIED = "(check|image build|compose|report|console|node) .*|join .*--file.*";

    private final Places places;
    private final List<String> quoting = new ArrayList<>();

    MisplacedSecretsTest(@TempDir Path home) throws IOException {
        places = new Places(home);
    }

    @AfterEach
    void close() {
        places.close();
    }

    @Test
    @Tag("slow")
    void inAnyArgument() {
        List<MisplacedSecrets.Place> all =
                MisplacedSecrets.placesOf(TimenetCommand.commandLine(places.context)).toList();
        assertThat(all).hasSizeGreaterThan(100);
        for (MisplacedSecrets.Place place : all) {
            for (String secret : MisplacedSecrets.ALL) {
                List<String> words = place.with(secret, _ -> "1");
                if (!String.join(" ", words).replace('\n', ' ').matches(NOT_TRIED)) {
                    note(words, places.run(words));
                }
            }
        }
        assertThat(quoting).isEmpty();
    }

    @Test
    @Tag("slow")
    void inAnyFieldOfAManifest() throws IOException {
        places.create("prod/live/testnet", false);
        JsonNode schema =
                FakeApiServer.parse(Files.readString(Path.of("../../crds/timenetworks.time-coin.io.yaml")))
                        .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        int next = 0;
        List<String> fields = fields("/spec", schema).toList();
        assertThat(fields).hasSizeGreaterThan(100);
        for (String field : fields) {
            // Every push tries one kind of secret in each field, and the kinds take turns.
            for (int i = 0; i < (Boolean.getBoolean("matrices.sampled") ? 1 : 3); i++) {
                note(List.of(field), plan(field, MisplacedSecrets.ALL.get(next++ % MisplacedSecrets.ALL.size())));
            }
        }
        assertThat(quoting).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "AGE-SECRET-KEY-1MARKEDQ7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7Q7, replace that key",
        "age1pq1qqqqqqqq, post-quantum",
        "age1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq, checksum"
    })
    void aRecipientThatBackupsCannotUseIsRefusedWithTheCause(String recipient, String cause) throws IOException {
        Places.Run run = plan("/spec/backup/keyRecipients/0", recipient);

        assertThat(run.code()).isOne();
        assertThat(run.output()).contains("keyRecipients[0]", cause).doesNotContain("MARKED");
    }

    private Places.Run plan(String field, String value) throws IOException {
        ObjectNode manifest = FakeApiServer.parse(Places.manifest("name: testnet", Places.CANARY));
        manifest.withObject("/spec/backup").put("schedule", "@daily").put("claimName", "backups");
        places.write("net.json", with(manifest, List.of(field.substring(1).split("/", -1)), value).toString());
        return places.run("plan ~/net.json --on current");
    }

    private static JsonNode with(JsonNode known, List<String> steps, String value) {
        JsonNodeFactory json = JsonNodeFactory.instance;
        if (steps.isEmpty()) {
            return json.textNode(value);
        }
        List<String> rest = steps.subList(1, steps.size());
        if (steps.getFirst().equals("0")) {
            return json.arrayNode().add(with(known.path(0), rest, value));
        }
        return (known instanceof ObjectNode object ? object : json.objectNode())
                .set(steps.getFirst(), with(known.path(steps.getFirst()), rest, value));
    }

    private static Stream<String> fields(String pointer, JsonNode schema) {
        return Stream.of(
                        Stream.of(pointer),
                        schema.path("properties")
                                .propertyStream()
                                .flatMap((Map.Entry<String, JsonNode> field) ->
                                        fields(pointer + "/" + field.getKey(), field.getValue())),
                        schema.has("items") ? fields(pointer + "/0", schema.path("items")) : Stream.<String>empty(),
                        schema.has("additionalProperties") ? Stream.of(pointer + "/any") : Stream.<String>empty())
                .flatMap(part -> part);
    }

    private void note(List<String> input, Places.Run run) {
        if (run.output().toLowerCase(Locale.ROOT).contains(MisplacedSecrets.MARK)) {
            quoting.add(input + "\n" + run.output());
        }
    }
}

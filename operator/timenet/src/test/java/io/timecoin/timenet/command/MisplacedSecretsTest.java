package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.cli.MisplacedSecrets;
import io.timecoin.crds.check.CheckResult;
import io.timecoin.crds.check.TimeNetworkChecker;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.state.NetworkFolder;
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
        int next = 0;
        List<String> fields = fieldsOfSpec();
        assertThat(fields).hasSizeGreaterThan(100);
        for (String field : fields) {
            // Every push tries one kind of secret in each field, and the kinds take turns.
            for (int i = 0; i < (Boolean.getBoolean("matrices.sampled") ? 1 : 3); i++) {
                note(List.of(field), plan(field, MisplacedSecrets.ALL.get(next++ % MisplacedSecrets.ALL.size())));
            }
        }
        assertThat(quoting).isEmpty();
    }

    /** An operator masks with the same {@code SpecSecrets}. A spec that the CRD refuses is never stored. */
    @Test
    @Tag("slow")
    void inTheStatusOrAnEventAboutAnyStoredField(@TempDir Path folder) throws IOException {
        NetworkFolder network = new NetworkFolder(folder);
        TimeNetworkChecker checker = new TimeNetworkChecker();
        int stored = 0;
        for (String field : fieldsOfSpec()) {
            for (String secret : MisplacedSecrets.ALL) {
                if (checker.check(manifest(field, secret)) instanceof CheckResult.Accepted accepted) {
                    stored++;
                    network.setDesired(accepted.network());
                    String message = "there is no " + secret + " here";
                    Condition degraded = new ConditionBuilder().withType("Degraded").withMessage(message).build();
                    network.setStatus(TimeNetworkStatus.builder().conditions(List.of(degraded)).build());
                    network.appendEvent(message);
                    String written = Files.readString(network.statusFile()) + Files.readString(network.events());
                    if (written.toLowerCase(Locale.ROOT).contains(MisplacedSecrets.MARK)) {
                        quoting.add(field + ": " + secret);
                    }
                    Files.delete(network.events());
                }
            }
        }
        assertThat(stored).isGreaterThan(50);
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
        places.write("net.json", manifest(field, value).toString());
        return places.run("plan ~/net.json --on current");
    }

    private static List<String> fieldsOfSpec() throws IOException {
        JsonNode crd = FakeApiServer.parse(Files.readString(Path.of("../../crds/timenetworks.time-coin.io.yaml")));
        return fields("/spec", crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec")).toList();
    }

    private static JsonNode manifest(String field, String value) {
        ObjectNode manifest = FakeApiServer.parse(Places.manifest("name: testnet", Places.CANARY));
        manifest.withObject("/spec/backup").put("schedule", "@daily").put("claimName", "backups");
        return with(manifest, List.of(field.substring(1).split("/", -1)), value);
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

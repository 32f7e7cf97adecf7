package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of {@code timenet image build}: local images, archives, and images in a registry. */
@Order(3)
class ImageBuildIT {
    /** Size limit of the compressed node archive. */
    private static final long NODE_BYTES = 80L << 20;

    private static final String USER = "65532:65532";

    @TempDir static Path folder = Path.of("");

    private final Timenet timenet = new Timenet(folder);

    @BeforeAll
    static void shareCaches() throws IOException {
        SharedImages.copyCachesTo(new Timenet(folder));
    }

    @Test
    void withoutANameNodeAndOperatorAreBuiltForEveryUse() {
        String said = timenet.run("image", "build").succeeded().output();

        assertThat(said)
                .contains("built time-node:1.8.0", "wrote time-node:1.8.0 to ", "wrote time-operator:1.8.0 to ");
        assertThat(timenet.run("image", "ls").succeeded().output()).contains("time-node:1.8.0");
    }

    @Test
    void theArchiveOfANodeIsSmall() throws Exception {
        Path archive = folder.resolve("node.tar");

        timenet.run("image", "build", "time-node:1.8.0", "--output", archive.toString()).succeeded();

        assertThat(Files.size(archive)).isPositive().isLessThanOrEqualTo(NODE_BYTES);
    }

    @Test
    void nodeAndOperatorArePushedOnTopOfAJavaImage() throws Exception {
        try (LoopbackRegistry registry = new LoopbackRegistry(folder)) {
            String java = registry.pushJavaIndex();
            registry.requireLogin(folder);

            push(registry.address() + "/time/time-node:1.8.0", java).succeeded();
            push(registry.address() + "/time/time-operator:1.8.0", java).succeeded();

            JsonNode node = config(registry, "time/time-node", "1.8.0");
            assertRunsJavaAsNobody(node);
            assertThat(node.path("Volumes").has("/var/lib/time")).as("a volume for the chain in %s", node).isTrue();
            assertRunsJavaAsNobody(config(registry, "time/time-operator", "1.8.0"));
        }
    }

    private CommandResult push(String image, String base) {
        return timenet.shell(
                "DOCKER_CONFIG='%s' ./timenet image build %s --push --base %s".formatted(folder, image, base));
    }

    private static JsonNode config(LoopbackRegistry registry, String name, String tag) throws Exception {
        JsonNode manifest = registry.manifest(name, tag).orElseThrow();
        assertThat(manifest.path("layers").size()).as("layers of %s", name).isPositive();
        String digest = manifest.at("/config/digest").asText();
        return registry.blob(name, digest).orElseThrow().path("config");
    }

    private static void assertRunsJavaAsNobody(JsonNode config) {
        assertThat(config.path("User").asText()).isEqualTo(USER);
        assertThat(config.at("/Entrypoint/0").asText()).isEqualTo("java");
        assertThat(config.path("Env").valueStream().map(JsonNode::asText))
                .as("settings of the base stay")
                .contains("JAVA_VERSION=25");
        assertThat(config.path("Labels").path("org.opencontainers.image.version").asText()).isEqualTo("1.8.0");
    }

    @Test
    void aRegistryThatDoesNotAnswerIsNamed() throws Exception {
        String address;
        try (LoopbackRegistry registry = new LoopbackRegistry(folder)) {
            address = registry.address();
        }

        CommandResult answer = push(address + "/time-node:1.8.0", address + "/java:25");

        assertThat(answer.exitCode()).isEqualTo(1);
        assertThat(answer.output())
                .contains("image " + address + "/time-node:1.8.0 was not written", "refused")
                .doesNotContain("Exception", "\tat ");
    }
}

package io.timecoin.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.cli.context.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The output of {@code timenet release} for this checkout, built once for all tests. Its images are based on a real
 * Java runtime, and were pulled from the registry as archives.
 *
 * @param registry the prefix of its image names; that registry is no longer running
 * @param nodeIndex the index of the node image, as pushed
 * @param nodeConfig the configuration of the node image, as pushed
 */
public record CurrentRelease(String registry, JsonNode nodeIndex, JsonNode nodeConfig) {
    public static final String VERSION = "1.8.0";

    private static final Path FOLDER = Path.of("target", "release").toAbsolutePath();

    private static final class Holder {
        private static final CurrentRelease RELEASE = build();
    }

    public static CurrentRelease get() {
        return Holder.RELEASE;
    }

    private static CurrentRelease build() {
        StateFiles.deleteTree(FOLDER);
        try (LoopbackRegistry images = new LoopbackRegistry(Files.createDirectories(FOLDER))) {
            String registry = images.address() + "/time";
            new Timenet(FOLDER)
                    .release(
                            "--output=" + FOLDER.resolve("dist"),
                            "--registry=" + registry,
                            "--base=" + images.pushBase(JavaBaseImage.builder()))
                    .succeeded();
            JsonNode index = images.manifest("time/time-node", VERSION).orElseThrow();
            String digest = index.at("/manifests/0/digest").asText();
            JsonNode node = images.manifest("time/time-node", digest).orElseThrow();
            JsonNode config = images.blob("time/time-node", node.at("/config/digest").asText()).orElseThrow();
            CurrentRelease release = new CurrentRelease(registry, index, config);
            for (String program : List.of("time-node", "time-operator", "time-testnet")) {
                images.pull(release.image(program), release.archive(program));
            }
            return release;
        } catch (Exception e) {
            throw new IllegalStateException("cannot build the release", e);
        }
    }

    /** The directory that the command wrote. */
    public Path dist() {
        return FOLDER.resolve("dist");
    }

    /** The file in {@link #dist} whose name starts with {@code time} and has this suffix. */
    Path file(String suffix) throws IOException {
        try (var files = Files.newDirectoryStream(dist(), "time*" + suffix)) {
            return files.iterator().next();
        }
    }

    /** The full name of a program's image, such as that of {@code time-node}. */
    public String image(String program) {
        return registry + "/" + program + ":" + VERSION;
    }

    /** A program's image for {@code docker load} or a cluster. */
    public Path archive(String program) {
        return FOLDER.resolve(program + ".tar");
    }
}

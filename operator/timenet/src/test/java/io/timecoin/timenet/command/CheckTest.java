package io.timecoin.timenet.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.image.Build;
import io.timecoin.timenet.image.ImageManifest;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.image.Training;
import io.timecoin.timenet.state.Networks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Path folder;
    private final CliContext context;

    CheckTest(@TempDir Path folder) {
        this.folder = folder;
        this.context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.of(Path.of("../..")),
                        Clock.systemUTC(),
                        new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--image node | is not an image",
                "--image node:1 --seed 1 | --seed goes with --soak",
                "--image node:1 --soak long | is not a duration",
                "--image node:1 --timeout 1s | at least 20s",
                "--image node:1 --from-archive a.tar | goes with --from",
                "--image node:1 --pull-secret login | a cluster only",
                "--image node:1 --on kind --port-base 31000 | local only",
                "--image node:1 --junit pom.xml/junit.xml | is not a directory"
            })
    void invalidOptionsAreRefusedBeforeAnythingStarts(String options, String message) {
        assertThat(Timenet.run(context, ("check " + options).split(" ", -1))).isEqualTo(2);

        assertThat(err.toString(UTF_8)).contains(message).doesNotContain("set up");
    }

    @Test
    void aRehearsalImageIsNotTakenForTheRelease() {
        ImageManifest rehearsal =
                new ImageManifest(
                        "time-node:0.0.404",
                        Instant.EPOCH,
                        "abc",
                        "25",
                        new TreeMap<>(),
                        "Main",
                        List.of(),
                        false,
                        new Build("1.3.0", "abc", "12345678"));
        ImageStore.of(context).add(rehearsal, List.of(), List.of(), Training.NONE);

        assertThat(Timenet.run(context, "check", "--image=time-node:0.0.404")).isEqualTo(3);

        assertThat(out.toString(UTF_8)).contains("is version 1.3.0 under that tag");
    }

    /** {@code timenet up} would build this name from the checkout. */
    @Test
    void aMissingImageFailsTheSetUpAndIsNotBuilt() throws IOException {
        Path junit = folder.resolve("results/junit.xml");

        int exitCode = Timenet.run(context, "check", "--image=time-node:0.0.404", "--junit=" + junit, "-o", "json");

        assertThat(exitCode).isEqualTo(3);
        assertThat(new JsonMapper().readTree(out.toByteArray()).path("result").asText()).isEqualTo("error");
        assertThat(junit).content().contains("<error message=\"there is no image time-node:0.0.404");
        assertThat(ImageStore.of(context).all()).isEmpty();
        assertThat(Networks.of(context).all()).isEmpty();
    }
}

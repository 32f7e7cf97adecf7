package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.CliContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The long runs of {@code timenet check}, which {@code .ci/nightly} starts. Their reports go to {@code target/reports}.
 */
@Tag("nightly")
class NightlyCheckTest {
    private static final String SOAK = System.getProperty("check.soak", "1h");

    private final Path folder;

    NightlyCheckTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void theImagePassesAnUpgradeAndASoak() {
        SharedImages.ofNodes();

        int exitCode =
                check(
                        "--from=" + PreviousRelease.NODE_IMAGE,
                        "--from-archive=" + PreviousRelease.require().archives().getFirst(),
                        "--image=time-node:" + CurrentRelease.VERSION,
                        "--soak=" + SOAK);

        assertThat(exitCode).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "no-handshake, start on, has completed 0 of",
        "forgets-locks, kill all voters, were both reported final"
    })
    void aBrokenImageFailsWithItsCause(String name, String step, String cause) {
        Command.run(
                Launcher.HOME.resolve("e2e/broken-images/build").toString(),
                SharedImages.archive("time-node:" + CurrentRelease.VERSION, Map.of()).toString(),
                folder.toString());
        Path junit = folder.resolve("check.xml");

        int exitCode =
                check(
                        "--image=broken/%s:dev".formatted(name),
                        "--archive=" + folder.resolve(name + ".tar"),
                        "--junit=" + junit);

        assertThat(exitCode).isOne();
        assertThat(junit)
                .content()
                .containsPattern("name=\"%s[^>]*><failure message=\"[^\"]*%s".formatted(step, cause));
    }

    /** Runs in this JVM and prints to its log, because the other ways to run a command allow only minutes. */
    private static int check(String... options) {
        CliContext shared = SharedImages.machine();
        CliContext context =
                new CliContext(
                        shared.directories(),
                        shared.java(),
                        shared.checkout(),
                        shared.clock(),
                        shared.terminal(),
                        Launcher.timenetFiles());
        return io.timecoin.timenet.Timenet.run(
                context,
                Stream.concat(Stream.of("check", "--report-dir=target/reports"), Stream.of(options))
                        .toArray(String[]::new));
    }
}

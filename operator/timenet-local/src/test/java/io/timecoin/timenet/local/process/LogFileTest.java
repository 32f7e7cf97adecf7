package io.timecoin.timenet.local.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.FullDisk;
import io.timecoin.cli.Poller;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFileTest {
    @Test
    void followingEndsWhenTheOutputCannotBeWritten(@TempDir Path folder) throws Exception {
        CheckedOutput out = FullDisk.output();

        Path log = Files.writeString(folder.resolve("log"), "started\n");
        new LogFile(() -> log, out).show(true, OptionalInt.empty());

        assertThat(out.failure()).isPresent();
    }

    @Test
    void aMovedLogIsFollowedUntilANewOneBegins(@TempDir Path folder) throws Exception {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        Path log = Files.writeString(folder.resolve("log"), "one\n");
        LogFile followed = new LogFile(() -> log, new PrintStream(shown, true, UTF_8));
        try (ExecutorService follower = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ =
                    follower.submit(() -> {
                        followed.show(true, OptionalInt.empty());
                        return null;
                    });
            try {
                await(shown, "one\n");
                Path moved = Files.move(log, folder.resolve("log.1"));
                Files.writeString(moved, "two\n", StandardOpenOption.APPEND);
                await(shown, "one\ntwo\n");
                Files.writeString(log, "longer than the old one\n");
                await(shown, "one\ntwo\nlonger than the old one\n");
                Files.writeString(log, "cut\n");
                await(shown, "one\ntwo\nlonger than the old one\ncut\n");
            } finally {
                follower.shutdownNow();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"a|b|c|, 2, b|c|", "a|b|c, 2, b|c", "a|b|, 0, ''", "a|b|, 5, a|b|", "'', 1, ''", "|||, 2, ||"})
    void aTailHasTheLastLines(String text, int lines, String expected, @TempDir Path folder) throws Exception {
        assertThat(tail(folder, text.replace('|', '\n'), lines)).isEqualTo(expected.replace('|', '\n'));
    }

    @Test
    void aTailMayBeLongerThanOneRead(@TempDir Path folder) throws Exception {
        assertThat(tail(folder, "x\n".repeat(200_000), 100_000)).hasSize(200_000).startsWith("x\n");
    }

    private static String tail(Path folder, String text, int lines) throws Exception {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        Path log = Files.writeString(folder.resolve("log"), text);
        new LogFile(() -> log, new PrintStream(shown, true, UTF_8)).show(false, OptionalInt.of(lines));
        return shown.toString(UTF_8);
    }

    private static void await(ByteArrayOutputStream shown, String expected) {
        Poller.until(Duration.ofMinutes(1), () -> shown.size() >= expected.length());
        assertThat(shown.toString(UTF_8)).isEqualTo(expected);
    }
}

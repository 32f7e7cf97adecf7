package io.timecoin.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class QueuedOutputTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final ByteArrayOutputStream read = new ByteArrayOutputStream();
    private final CompletableFuture<Boolean> stalled = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    private final OutputStream pipe =
            new OutputStream() {
                @Override
                public void write(int value) {
                    stalled.complete(true);
                    resumed.join();
                    read.write(value);
                }
            };

    @Test
    void anUnreadLogDropsAndCountsItsOldestLinesAndKeepsTheLast() throws Exception {
        int kept = 4;
        try (QueuedOutput output =
                QueuedOutput.start(
                        new PrintStream(pipe, true, StandardCharsets.UTF_8),
                        count -> bytes("dropped " + count + "\n"))) {
            output.write(bytes("first\n"));
            stalled.join();
            for (int i = 0; i < 10; i++) {
                output.write(bytes(i + " ".repeat(QueuedOutput.MAX_QUEUED_BYTES / kept - 100) + "\n"));
            }
            output.write(bytes("the last error\n"));

            assertThat(output.dropped()).isEqualTo(10 - kept);
            assertThat(output.awaitWritten(Duration.ofMillis(1))).isFalse();
            resumed.complete(true);
            assertThat(output.awaitWritten(LONG)).isTrue();
        }
        assertThat(read.toString(StandardCharsets.UTF_8).lines().map(String::strip))
                .containsExactly("first", "dropped 6", "6", "7", "8", "9", "the last error");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

package io.timecoin.api.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.junit.jupiter.api.Test;

class CheckedOutputTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(errors, true, UTF_8);

    /** Fails once, like a disk on which space is freed again. */
    private static final class BrieflyFull extends OutputStream {
        private boolean full = true;

        @Override
        public void write(int value) throws IOException {
            if (full) {
                full = false;
                throw new IOException("No space left on device");
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            write(bytes[offset]);
        }
    }

    @Test
    void writtenOutputChangesNothing() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        CheckedOutput out = new CheckedOutput(written, UTF_8);

        out.println("1250 TIME");

        assertThat(out.exitCode("time-cli", 0, err)).isZero();
        assertThat(written.toString(UTF_8)).isEqualTo("1250 TIME\n");
        assertThat(errors.toString(UTF_8)).isEmpty();
    }

    @Test
    void oneLostLineFailsTheCommandEvenIfLaterLinesAreWritten() {
        CheckedOutput out = new CheckedOutput(new BrieflyFull(), UTF_8);

        out.println("lost");
        out.println("written");

        assertThat(out.exitCode("time-cli", 0, err)).isEqualTo(6);
        assertThat(errors.toString(UTF_8))
                .startsWith("time-cli: cannot write to standard output: No space left on device.")
                .contains("has taken effect");
    }

    @Test
    void aCommandThatFailedKeepsItsExitCode() {
        CheckedOutput out = new CheckedOutput(new BrieflyFull(), UTF_8);

        out.println("lost");

        assertThat(out.exitCode("time-cli", 4, err)).isEqualTo(4);
        assertThat(errors.toString(UTF_8)).contains("No space left").doesNotContain("succeeded");
    }

    @Test
    void aClosedPipeIsQuietButTellsAFollowerToStop() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (Pipe.SinkChannel sink = pipe.sink()) {
            CheckedOutput out = new CheckedOutput(Channels.newOutputStream(sink), UTF_8);

            out.println("unread");

            assertThat(out.checkError()).isTrue();
            assertThat(out.exitCode("time-cli", 0, err)).isZero();
            assertThat(errors.toString(UTF_8)).isEmpty();
        }
    }
}

package io.timecoin.api.text;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A program's output that remembers why a write failed; a plain {@link PrintStream} discards the reason. Writes never
 * throw, so a full disk cannot interrupt a payment or a rollout halfway. The program calls {@link #exitCode} at its
 * end.
 */
public final class CheckedOutput extends PrintStream {
    /** The exit code of a command that succeeded but could not write its output. No other outcome has it. */
    public static final int EXIT_CODE = 6;

    /** The entry for {@link #EXIT_CODE} in a program's help. */
    public static final String EXIT_CODE_HELP =
            EXIT_CODE + ":done, but the output could not be written; any change has taken effect";

    private final Recorder recorder;

    public CheckedOutput(OutputStream target, Charset charset) {
        this(new Recorder(target), charset);
    }

    private CheckedOutput(Recorder recorder, Charset charset) {
        super(recorder, true, charset);
        this.recorder = recorder;
    }

    /** Wraps the standard output of this process. */
    public static CheckedOutput standardOutput() {
        return new CheckedOutput(new FileOutputStream(FileDescriptor.out), System.out.charset());
    }

    /** Wraps the standard error of this process. */
    public static CheckedOutput standardError() {
        return new CheckedOutput(new FileOutputStream(FileDescriptor.err), System.err.charset());
    }

    /** Writes the line and its separator at once, so that lines from several processes do not interleave. */
    @Override
    public void println(@Nullable String line) {
        print(line + System.lineSeparator());
    }

    /** Returns why output was lost, if it was. A closed pipe, as with {@code | head}, is not a failure. */
    public Optional<String> failure() {
        flush();
        return Optional.ofNullable(recorder.firstFailure.get())
                .filter(failure -> !isClosedPipe(failure))
                .map(failure -> String.valueOf(failure.getMessage()));
    }

    /**
     * Reports lost output, and returns the exit code. A command that failed keeps its own, more specific code.
     *
     * @param program the name that prefixes the message
     * @param commandCode the exit code of the command
     */
    public int exitCode(String program, int commandCode, PrintStream err) {
        Optional<String> failure = failure();
        if (failure.isEmpty()) {
            return commandCode;
        }
        String lost =
                "%s: cannot write to standard output: %s. The output is incomplete; do not use it"
                        .formatted(program, failure.get());
        if (commandCode != 0) {
            err.println(lost);
            return commandCode;
        }
        err.println(
                lost
                        + ". The command itself succeeded: if it changes anything, that change has"
                        + " taken effect, so check before you repeat it");
        return EXIT_CODE;
    }

    /** Java exposes no errno and the message is localized, so this compares it with that of a real closed pipe. */
    private static boolean isClosedPipe(IOException failure) {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException closedPipe) {
            return Objects.equals(closedPipe.getMessage(), failure.getMessage());
        }
    }

    private static final class Recorder extends OutputStream {
        private final OutputStream target;
        private final AtomicReference<@Nullable IOException> firstFailure = new AtomicReference<>();

        Recorder(OutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                target.write(bytes, offset, length);
                target.flush();
            } catch (IOException e) {
                firstFailure.compareAndSet(null, e);
                throw e;
            }
        }
    }
}

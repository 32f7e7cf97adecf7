package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** Runs a shell command on a controlling terminal of its own, which {@code script} provides, and types as a user. */
public final class PseudoTerminal implements AutoCloseable {
    public static final String CTRL_C = "\u0003";
    public static final String CTRL_D = "\u0004";

    /** A command that shows nothing for this long waits at a prompt that the test does not expect. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(4);

    private final Process script;

    /** The characters that the terminal shows, and then -1. */
    private final BlockingQueue<Integer> screen = new LinkedBlockingQueue<>();

    private final StringBuilder shown = new StringBuilder();

    /** Where the last awaited prompt ends. */
    private int answered;

    /** Starts the command in this folder, which is also its home. It inherits no variable but PATH. */
    public PseudoTerminal(Path folder, String command) throws IOException {
        assumeInstalled("script");
        assumeInstalled("perl");
        // A build that a script starts in the background ignores SIGINT, and no shell can undo
        // that.
        ProcessBuilder builder = new ProcessBuilder("perl", "-e", "$SIG{INT} = 'DEFAULT'; exec @ARGV");
        builder.command()
                .addAll(
                        OS.MAC.isCurrentOs()
                                ? List.of("script", "-q", "/dev/null", "/bin/sh", "-c", command)
                                : List.of("script", "-q", "-c", command, "/dev/null"));
        script = inHome(builder, folder).start();
        Thread.ofVirtual().start(this::readScreen);
    }

    private void readScreen() {
        try (Reader in = new InputStreamReader(script.getInputStream(), StandardCharsets.UTF_8)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                screen.add(next);
            }
        } catch (IOException closed) {
            ("[the terminal was closed: " + closed.getMessage() + "]").chars().forEach(screen::add);
        }
        screen.add(-1);
    }

    /** Gives a process the folder and the variables that a command on this terminal has. */
    public static ProcessBuilder inHome(ProcessBuilder builder, Path folder) {
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().put("LC_ALL", OS.MAC.isCurrentOs() ? "en_US.UTF-8" : "C.UTF-8");
        return builder.directory(folder.toFile()).redirectErrorStream(true);
    }

    /** Skips the test unless the program is in PATH. */
    public static void assumeInstalled(String program) {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                program + " is not installed");
    }

    /** Writes a launcher for a program on the tests' class path. The real one would start a build. */
    public static void launcher(Path file, Class<?> program) throws IOException {
        Files.writeString(
                file,
                """
                #!/bin/sh
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \\
                    --sun-misc-unsafe-memory-access=allow -Duser.home="$HOME" -cp '%s' %s "$@"
                """
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                "'" + program.getName() + "'"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Waits for the prompt and presses the keys; fails if the command ends first. */
    public void answer(String prompt, String keys) throws IOException {
        while (shown.indexOf(prompt, answered) < 0) {
            assertThat(readMore()).as("the prompt \"%s\" after: %s", prompt, shown).isTrue();
        }
        answered = shown.length();
        type(keys);
    }

    /**
     * Waits until the terminal's last text is one of these prompts, and returns what it has shown since the last one.
     */
    public String await(Collection<String> prompts) throws IOException {
        while (prompts.stream().noneMatch(this::isLast)) {
            assertThat(readMore()).as("one of the prompts %s after: %s", prompts, shown).isTrue();
        }
        String text = shown.substring(answered);
        answered = shown.length();
        return text;
    }

    private boolean isLast(String prompt) {
        int start = shown.length() - prompt.length();
        return start >= answered && shown.indexOf(prompt, start) == start;
    }

    /** Presses the keys. */
    public void type(String keys) throws IOException {
        script.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        script.getOutputStream().flush();
    }

    /** Waits until the command ends, and returns all that the terminal has shown. */
    public String finish() throws IOException {
        boolean isOpen = true;
        while (isOpen) {
            isOpen = readMore();
        }
        return shown.toString().replace("\r", "");
    }

    private boolean readMore() throws IOException {
        Integer next;
        try {
            next = screen.poll(MAX_SILENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted after: " + shown, e);
        }
        if (next == null) {
            throw new IOException("the terminal is silent after: " + shown);
        }
        if (next >= 0) {
            shown.append((char) next.intValue());
        }
        return next >= 0;
    }

    @Override
    public void close() {
        script.descendants().forEach(ProcessHandle::destroyForcibly);
        script.destroyForcibly();
    }
}

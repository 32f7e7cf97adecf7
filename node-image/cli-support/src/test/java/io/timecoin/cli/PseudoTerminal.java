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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** Runs a shell command on a controlling terminal of its own, which {@code script} provides, and types as a user. */
public final class PseudoTerminal implements AutoCloseable {
    public static final String CTRL_C = "\u0003";
    public static final String CTRL_D = "\u0004";

    private final Process script;
    private final Reader screen;
    private final StringBuilder shown = new StringBuilder();

    /** Where the last awaited prompt ends. */
    private int answered;

    /** Starts the command in this folder, which is also its home. It inherits no variable but PATH. */
    public PseudoTerminal(Path folder, String command) throws IOException {
        assumeInstalled("script");
        assumeInstalled("perl");
        // A build that a script starts in the background ignores SIGINT, and no shell can undo
        // that.
        ProcessBuilder builder =
                new ProcessBuilder("perl", "-e", "$SIG{INT} = 'DEFAULT'; exec @ARGV");
        builder.command()
                .addAll(
                        OS.MAC.isCurrentOs()
                                ? List.of("script", "-q", "/dev/null", "/bin/sh", "-c", command)
                                : List.of("script", "-q", "-c", command, "/dev/null"));
        script = inHome(builder, folder).start();
        screen = new InputStreamReader(script.getInputStream(), StandardCharsets.UTF_8);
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
                                program.getName()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Waits for the prompt and presses the keys; fails if the command ends first. */
    public void answer(String prompt, String keys) throws IOException {
        while (shown.indexOf(prompt, answered) < 0) {
            assertThat(readMore()).as("the prompt \"%s\" after: %s", prompt, shown).isTrue();
        }
        answered = shown.length();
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
        int next = screen.read();
        if (next >= 0) {
            shown.append((char) next);
        }
        return next >= 0;
    }

    @Override
    public void close() {
        script.descendants().forEach(ProcessHandle::destroyForcibly);
        script.destroyForcibly();
    }
}

package io.timecoin.cli;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Prompts on {@code /dev/tty}, as ssh and sudo do. Java has no {@link java.io.Console} once standard input or output is
 * redirected.
 */
final class ControllingTerminal implements Prompter {
    private static final File DEVICE = new File("/dev/tty");

    /** The charset of {@link java.io.Console}: a passphrase must give the same key with and without a pipe. */
    private static final Charset CHARSET =
            Charset.forName(System.getProperty("stdin.encoding"), StandardCharsets.UTF_8);

    private static final Path STAT = Path.of("/proc/self/stat");

    /** Indexes of the fields of {@link #STAT} that follow the program's name. */
    private static final int GROUP = 2;

    private static final int FOREGROUND_GROUP = 5;

    private ControllingTerminal() {}

    /** Empty if the process has none, as under cron, in a service or in a container. */
    static Optional<Prompter> find() {
        try (InputStream _ = new FileInputStream(DEVICE)) {
            return Optional.of(new ControllingTerminal());
        } catch (IOException withoutTerminal) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> readLine(String prompt) throws IOException {
        try (InputStream in = new FileInputStream(DEVICE);
                PrintStream out = output()) {
            return new StreamPrompter(in, out, CHARSET).readLine(prompt);
        }
    }

    @Override
    public Optional<char[]> readSecret(String prompt) throws IOException {
        // A background job would see the settings of the shell's line editor, and echo after fg.
        if (isInBackground()) {
            return Optional.empty();
        }
        try (InputStream in = new FileInputStream(DEVICE);
                PrintStream out = output();
                SecretInput _ = SecretInput.on(ProcessBuilder.Redirect.from(DEVICE))) {
            return new StreamPrompter(in, out, CHARSET).readSecret(prompt);
        }
    }

    @Override
    public void endLine() {
        try (PrintStream out = output()) {
            out.println();
        } catch (IOException hungUp) {
            // A terminal that is gone has no line to end.
        }
    }

    @Override
    public boolean isStandardInput() throws IOException {
        Process test =
                new ProcessBuilder("/bin/sh", "-c", "test -t 0").redirectInput(ProcessBuilder.Redirect.INHERIT).start();
        return test.onExit().join().exitValue() == 0;
    }

    private static boolean isInBackground() throws IOException {
        if (Files.exists(STAT)) {
            String stat = Files.readString(STAT, StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return !fields[GROUP].equals(fields[FOREGROUND_GROUP]);
        }
        // macOS has no /proc. Its ps marks the foreground with a plus sign.
        String pid = Long.toString(ProcessHandle.current().pid());
        Process ps = new ProcessBuilder("ps", "-o", "stat=", "-p", pid).start();
        return !new String(ps.getInputStream().readAllBytes(), CHARSET).contains("+");
    }

    private static PrintStream output() throws IOException {
        return new PrintStream(new FileOutputStream(DEVICE), true, CHARSET);
    }
}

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
import java.util.List;
import java.util.Optional;

/**
 * Prompts on {@code /dev/tty}, as ssh and sudo do. Java has no {@link java.io.Console} once standard input or output is
 * redirected, and no other way to turn off the echo, so this runs {@code stty}.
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

    /** Guarded by this, because a shutdown hook restores the echo after Ctrl-C. */
    private boolean hasDisabledEcho;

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
        // The hook stays, because removing it fails during a shutdown.
        Runtime.getRuntime().addShutdownHook(new Thread(this::restoreEchoAtExit));
        try (InputStream in = new FileInputStream(DEVICE);
                PrintStream out = output()) {
            disableEcho();
            return new StreamPrompter(in, out, CHARSET).readSecret(prompt);
        } finally {
            restoreEcho();
        }
    }

    @Override
    public boolean isStandardInput() throws IOException {
        Process test =
                new ProcessBuilder("/bin/sh", "-c", "test -t 0")
                        .redirectInput(ProcessBuilder.Redirect.INHERIT)
                        .start();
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

    /** If the echo is off already, as under a pager, the program that turned it off restores it. */
    private synchronized void disableEcho() throws IOException {
        hasDisabledEcho = !List.of(stty("-a").split("\\s+")).contains("-echo");
        if (hasDisabledEcho) {
            stty("-echo");
        }
    }

    private synchronized void restoreEcho() throws IOException {
        if (hasDisabledEcho) {
            stty("echo");
            hasDisabledEcho = false;
        }
    }

    private void restoreEchoAtExit() {
        try {
            restoreEcho();
        } catch (IOException e) {
            System.err.println(e.getMessage() + "; if typing stays invisible, run stty echo");
        }
    }

    /** Passes the terminal as standard input, because Linux and macOS have different options to name it. */
    private static String stty(String argument) throws IOException {
        Process stty =
                new ProcessBuilder("stty", argument)
                        .redirectInput(DEVICE)
                        .redirectErrorStream(true)
                        .start();
        String printed = new String(stty.getInputStream().readAllBytes(), CHARSET);
        if (stty.onExit().join().exitValue() != 0) {
            throw new IOException("cannot switch the echo of the terminal: " + printed.strip());
        }
        return printed;
    }
}

package io.timecoin.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns off a terminal's echo and its suspend key until it is closed. After Ctrl-Z the shell would turn the echo on
 * again, and leave it on after {@code fg}. Java has no way to set either, so this runs {@code stty}.
 */
final class SecretInput implements AutoCloseable {
    private static final Pattern SUSPEND_KEY = Pattern.compile("\\bsusp = (\\^.)");

    private final ProcessBuilder.Redirect terminal;

    /** The arguments of stty that undo the change. Guarded by this, because a shutdown hook uses them after Ctrl-C. */
    private final List<String> undo = new ArrayList<>();

    private SecretInput(ProcessBuilder.Redirect terminal) {
        this.terminal = terminal;
    }

    /**
     * @throws IOException if stty is missing or fails
     */
    static SecretInput on(ProcessBuilder.Redirect terminal) throws IOException {
        SecretInput input = new SecretInput(terminal);
        // The hook stays, because removing it fails during a shutdown.
        Runtime.getRuntime().addShutdownHook(new Thread(input::closeAtExit));
        input.begin();
        return input;
    }

    /** If the echo is off already, as under a pager, the program that turned it off restores it. */
    private synchronized void begin() throws IOException {
        String settings = stty(List.of("-a"));
        if (List.of(settings.split("\\s+")).contains("-echo")) {
            return;
        }
        List<String> change = new ArrayList<>(List.of("-echo"));
        undo.add("echo");
        Matcher key = SUSPEND_KEY.matcher(settings);
        if (key.find()) {
            change.addAll(List.of("susp", "undef"));
            undo.addAll(List.of("susp", key.group(1)));
        }
        stty(change);
    }

    @Override
    public synchronized void close() throws IOException {
        if (!undo.isEmpty()) {
            stty(undo);
            undo.clear();
        }
    }

    private void closeAtExit() {
        try {
            close();
        } catch (IOException e) {
            System.err.println(e.getMessage() + "; if typing stays invisible, run stty sane");
        }
    }

    /** Passes the terminal as standard input, because Linux and macOS have different options to name it. */
    private String stty(List<String> arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("stty").redirectInput(terminal).redirectErrorStream(true);
        builder.command().addAll(arguments);
        Process stty = builder.start();
        String printed = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (stty.onExit().join().exitValue() != 0) {
            throw new IOException("cannot switch the echo of the terminal: " + printed.strip());
        }
        return printed;
    }
}

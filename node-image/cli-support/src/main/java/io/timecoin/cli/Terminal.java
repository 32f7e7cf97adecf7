package io.timecoin.cli;

import io.timecoin.api.text.CheckedOutput;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/**
 * Holds the standard streams of a command.
 *
 * @param out receives results
 * @param err receives diagnostics and prompts
 * @param interactive whether a user is at a terminal and can be prompted
 * @param in the user's input
 * @param capabilities the terminal's capabilities
 */
public record Terminal(
        PrintStream out,
        PrintStream err,
        boolean interactive,
        InputStream in,
        Capabilities capabilities) {
    /** The capabilities of a terminal. */
    public enum Capabilities {
        /** Not a terminal, or a dumb one. */
        NONE,
        /** Lines can be redrawn in place. */
        PLAIN,
        /** Lines can be redrawn, and colours are allowed. */
        COLOURED;

        /** Derives the capabilities from TERM and NO_COLOR. */
        static Capabilities of(Map<String, String> environment) {
            String type = environment.getOrDefault("TERM", "dumb");
            if (type.isEmpty() || type.equals("dumb")) {
                return NONE;
            }
            return environment.getOrDefault("NO_COLOR", "").isEmpty() ? COLOURED : PLAIN;
        }
    }

    /** Creates a terminal that can redraw lines if it is interactive. */
    public Terminal(PrintStream out, PrintStream err, boolean interactive, InputStream in) {
        this(out, err, interactive, in, interactive ? Capabilities.PLAIN : Capabilities.NONE);
    }

    /** Creates a terminal without input. */
    public Terminal(PrintStream out, PrintStream err, boolean interactive) {
        this(out, err, interactive, InputStream.nullInputStream());
    }

    /** The streams of this process. */
    public static Terminal ofProcess() {
        boolean watched =
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        Capabilities capabilities = watched ? Capabilities.of(System.getenv()) : Capabilities.NONE;
        return new Terminal(
                CheckedOutput.standardOutput(),
                CheckedOutput.standardError(),
                watched,
                System.in,
                capabilities);
    }

    /** Runs a command line and returns its exit code, which is never 0 if its output could not be written. */
    public int execute(CommandLine program, String... arguments) {
        PrintWriter help = new PrintWriter(out, true, out.charset());
        int code = program.setOut(help).execute(arguments);
        help.flush();
        return out instanceof CheckedOutput checked
                ? checked.exitCode(program.getCommandName(), code, err)
                : code;
    }

    /** Whether a write to standard output has failed. A closed pipe does not count. */
    public boolean outFailed() {
        return failed(out);
    }

    /** Whether a write to standard error has failed. A closed pipe does not count. */
    public boolean errFailed() {
        return failed(err);
    }

    private static boolean failed(PrintStream stream) {
        return stream instanceof CheckedOutput checked && checked.failure().isPresent();
    }

    /** Whether lines can be redrawn in place. */
    public boolean canRedraw() {
        return capabilities != Capabilities.NONE;
    }

    /** Prints a line to standard output. */
    public void print(String line) {
        out.println(line);
    }

    /** Prints a line to standard error. */
    public void printErr(String line) {
        err.println(line);
    }

    /** Prompts for confirmation; only {@code y} or {@code yes} confirms. */
    public boolean confirm(String question) throws IOException {
        err.print(question + " [y/N] ");
        err.flush();
        String answer = line().strip();
        return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
    }

    /** Reads a line unbuffered, so that later input remains for the next prompt. */
    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        while (next >= 0 && next != '\n') {
            line.write(next);
            next = in.read();
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}

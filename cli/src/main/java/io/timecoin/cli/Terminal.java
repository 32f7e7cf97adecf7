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
 * Where a command writes, and reads what it has asked.
 *
 * @param out results
 * @param err what is said besides
 * @param interactive whether a person watches, so that a question may be asked
 * @param in what that person types
 * @param drawing what may be shown besides one line after the other
 */
public record Terminal(
        PrintStream out, PrintStream err, boolean interactive, InputStream in, Drawing drawing) {
    /** What a terminal can do. */
    public enum Drawing {
        /** Nothing: it is none, or a dumb one. */
        NONE,
        /** Lines are redrawn in place. */
        PLAIN,
        /** In colours too. */
        COLOURED;

        /** As the variables TERM and NO_COLOR ask. */
        static Drawing of(Map<String, String> environment) {
            String type = environment.getOrDefault("TERM", "dumb");
            if (type.isEmpty() || type.equals("dumb")) {
                return NONE;
            }
            return environment.getOrDefault("NO_COLOR", "").isEmpty() ? COLOURED : PLAIN;
        }
    }

    /** Where a person watches, lines can be redrawn. */
    public Terminal(PrintStream out, PrintStream err, boolean interactive, InputStream in) {
        this(out, err, interactive, in, interactive ? Drawing.PLAIN : Drawing.NONE);
    }

    /** Streams on which nobody answers. */
    public Terminal(PrintStream out, PrintStream err, boolean interactive) {
        this(out, err, interactive, InputStream.nullInputStream());
    }

    /** The streams of this process. */
    public static Terminal ofProcess() {
        boolean watched =
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        Drawing drawing = watched ? Drawing.of(System.getenv()) : Drawing.NONE;
        return new Terminal(
                CheckedOutput.standardOutput(),
                CheckedOutput.standardError(),
                watched,
                System.in,
                drawing);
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

    /** Whether some of the result could not be written. A closed pipe does not count. */
    public boolean outFailed() {
        return failed(out);
    }

    /** Whether some of what was said besides could not be written. A closed pipe does not count. */
    public boolean errFailed() {
        return failed(err);
    }

    private static boolean failed(PrintStream stream) {
        return stream instanceof CheckedOutput checked && checked.failure().isPresent();
    }

    /** Whether lines can be redrawn in place. */
    public boolean redraws() {
        return drawing != Drawing.NONE;
    }

    /** One line of the result. */
    public void print(String line) {
        out.println(line);
    }

    /** One line besides the result. */
    public void say(String line) {
        err.println(line);
    }

    /** Whether a person agrees: {@code y} or {@code yes}, and nothing else, means that. */
    public boolean agrees(String question) throws IOException {
        err.print(question + " [y/N] ");
        err.flush();
        String answer = line().strip();
        return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
    }

    /** Byte by byte: what follows the line is for who asks next. */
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

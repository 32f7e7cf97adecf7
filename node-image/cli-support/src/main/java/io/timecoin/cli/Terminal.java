package io.timecoin.cli;

import io.timecoin.api.text.CheckedOutput;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/**
 * Holds the standard streams of a command.
 *
 * @param out receives results
 * @param err receives diagnostics
 * @param interactive whether standard input and standard output are both a terminal
 * @param in the user's input
 * @param capabilities the terminal's capabilities
 * @param prompter reaches the user, also if the streams are redirected; empty if there is no terminal
 * @param guidance what the running command adds to its messages
 */
public record Terminal(
        PrintStream out,
        PrintStream err,
        boolean interactive,
        InputStream in,
        Capabilities capabilities,
        Optional<Prompter> prompter,
        Guidance guidance) {
    /** A shorter message fits any terminal, so its width, which takes a process to find, is not asked. */
    private static final int SHORT_MESSAGE = 40;

    private static final String HELP_ALL = "--help-all";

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

    /** Creates a terminal that prompts on these streams if it is interactive, and never on that of the process. */
    public Terminal(PrintStream out, PrintStream err, boolean interactive, InputStream in, Capabilities capabilities) {
        this(
                out,
                err,
                interactive,
                in,
                capabilities,
                interactive ? Optional.of(new StreamPrompter(in, err, StandardCharsets.UTF_8)) : Optional.empty(),
                new Guidance(ProgramPaths.IN_PATH));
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
        Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
        boolean watched = console.isPresent();
        Capabilities capabilities = watched ? Capabilities.of(System.getenv()) : Capabilities.NONE;
        return new Terminal(
                CheckedOutput.standardOutput(),
                CheckedOutput.standardError(),
                watched,
                System.in,
                capabilities,
                console.<Prompter>map(ConsolePrompter::new).or(ControllingTerminal::find),
                new Guidance(ProgramPaths.ofProcess()));
    }

    /** Returns a terminal for the same command that prints everything to standard error, and redraws nothing. */
    public Terminal onlyErr() {
        return new Terminal(
                err, err, false, InputStream.nullInputStream(), Capabilities.NONE, Optional.empty(), guidance);
    }

    /**
     * Like {@link #execute(CommandLine, String...)}, with this page for {@code --help} and the parser's for {@code
     * --help-all}.
     */
    public int execute(CommandLine program, HelpPage page, List<String> arguments) {
        if (arguments.equals(List.of(HELP_ALL))) {
            return execute(program, "--help");
        }
        if (!List.of("", "-h", "--help").contains(String.join(" ", arguments))) {
            return execute(program, arguments.toArray(String[]::new));
        }
        String name = program.getCommandName();
        List<String> lines = page.lines(name, program.getCommandSpec().usageMessage().description()[0]);
        lines.stream().map(this::withHints).forEach(arguments.isEmpty() ? err::println : out::println);
        return checked(name, (arguments.isEmpty() ? ExitCode.BAD_INPUT : ExitCode.OK).number());
    }

    /** Runs a command line and returns its exit code, which is never 0 if its output could not be written. */
    public int execute(CommandLine program, String... arguments) {
        guidance.reset();
        guidance.setSecrets(SecretArguments.of(List.of(arguments)));
        CommandLine.IExecutionStrategy strategy = program.getExecutionStrategy();
        program.setExecutionStrategy(parsed -> {
            guidance.setSecrets(SecretArguments.of(parsed));
            return strategy.execute(parsed);
        });
        Thread hook = new Thread(() -> reportInterrupt(program.getCommandName()), "interrupt");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            PrintWriter help = new PrintWriter(out, true, out.charset());
            int code = program.setOut(help).execute(arguments);
            help.flush();
            return checked(program.getCommandName(), code);
        } finally {
            remove(hook);
        }
    }

    private int checked(String program, int code) {
        return out instanceof CheckedOutput checked ? checked.exitCode(program, code, err) : code;
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook runs already, and the process ends with it.
        }
    }

    private void reportInterrupt(String program) {
        guidance.interrupt();
        // The cursor is behind a prompt, a progress line or the echoed ^C.
        if (guidance.isPrompting()) {
            prompter.ifPresent(Prompter::endLine);
        } else if (isErrShown()) {
            err.println();
        }
        interruptNotice().ifPresent(notice -> printErr(program + ": interrupted: " + notice));
        err.flush();
    }

    /**
     * Sets what the command says if Ctrl-C or SIGTERM ends it from now on: what was done, what continues, and how to
     * check. Call it before the step that makes the previous notice untrue. It does not return once that one is being
     * printed.
     */
    public void onInterrupt(String notice) {
        onInterrupt(() -> notice);
    }

    /**
     * Like {@link #onInterrupt(String)}, for a notice that another thread computes at the interrupt. It must not block.
     */
    public void onInterrupt(Supplier<String> notice) {
        guidance.setNotice(notice);
    }

    /** Whether Ctrl-C or SIGTERM is ending the process. A progress line must then not be drawn over the notice. */
    public boolean isInterrupted() {
        return guidance.isInterrupted();
    }

    /** What the command would say if it were interrupted now. */
    public Optional<String> interruptNotice() {
        return guidance.notice().map(Supplier::get);
    }

    /**
     * Passes the further messages of this command through a function, which adds options to their {@link
     * PrintedCommand}s.
     */
    public void completeHints(UnaryOperator<String> completion) {
        guidance.setCompletion(completion);
    }

    /** Returns a message with its hints completed. {@link #printText} and {@link #printErr} do that themselves. */
    public String withHints(String message) {
        return guidance.complete(message);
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

    /** Returns the width in characters that output should keep to; {@link Table#UNLIMITED} unless it is a terminal. */
    public int width() {
        if (interactive) {
            return Screen.size().columns();
        }
        // Standard output may be a terminal although the input is a pipe.
        return prompter.isPresent() && out instanceof CheckedOutput
                ? Screen.columnsOf(1).orElse(Table.UNLIMITED)
                : Table.UNLIMITED;
    }

    /** Prints a line of data to standard output as it is. */
    public void print(String line) {
        out.println(line);
    }

    /** Prints a message to standard output; on a terminal it is wrapped between words. */
    public void printText(String message) {
        out.println(fit(withHints(message), out, 1));
    }

    /** Prints a message to standard error; on a terminal it is wrapped between words. */
    public void printErr(String message) {
        err.println(fit(withHints(message), err, 2));
    }

    /** Prints why a command has failed, without the arguments that look like secrets. */
    public void printFailure(String message) {
        err.println(fit(withoutSecrets(withHints(message)), err, 2));
    }

    /** Masks the arguments of the running command that look like secrets. */
    public String withoutSecrets(String message) {
        return guidance.secrets().apply(message);
    }

    private String fit(String text, PrintStream stream, int descriptor) {
        if (text.length() <= SHORT_MESSAGE || prompter.isEmpty() || !(stream instanceof CheckedOutput)) {
            return text;
        }
        return Screen.columnsOf(descriptor).map(width -> WordWrap.wrap(text, width)).orElse(text);
    }

    /** Whether the standard error of this process is a terminal, wherever the other streams go. */
    public boolean isErrShown() {
        try {
            return prompter.isPresent()
                    && err instanceof CheckedOutput
                    && new ProcessBuilder("/bin/sh", "-c", "test -t 2")
                                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                                    .start()
                                    .onExit()
                                    .join()
                                    .exitValue()
                            == 0;
        } catch (IOException withoutShell) {
            return interactive;
        }
    }

    /** Whether standard input is a terminal, wherever the output goes. */
    public boolean isInputTyped() throws IOException {
        return prompter.isPresent() && prompter.get().isStandardInput();
    }

    /** Prompts for confirmation; only {@code y} or {@code yes} confirms. Without a terminal, nothing does. */
    public boolean confirm(String question) throws IOException {
        if (prompter.isEmpty()) {
            return false;
        }
        guidance.setPrompting(true);
        try {
            String answer = prompter.get().readLine(withHints(question) + " [y/N] ").orElse("").strip();
            return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
        } finally {
            guidance.setPrompting(false);
        }
    }

    /** Prompts for a line that is not echoed; empty without a terminal, or if its input has ended. */
    public Optional<char[]> readSecret(String prompt) throws IOException {
        if (prompter.isEmpty()) {
            return Optional.empty();
        }
        guidance.setPrompting(true);
        try {
            return prompter.get().readSecret(prompt);
        } finally {
            guidance.setPrompting(false);
        }
    }
}

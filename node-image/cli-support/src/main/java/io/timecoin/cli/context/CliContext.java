package io.timecoin.cli.context;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/**
 * Holds the environment that commands run in: directories, clock and terminal.
 *
 * @param java the Java executable for nodes and supervisors
 * @param checkout the source checkout that this CLI was built from, if any
 */
public record CliContext(
        Directories directories,
        Path java,
        Optional<Path> checkout,
        Clock clock,
        Terminal terminal,
        ProgramFiles program) {
    /** Creates a context for the program of this process. */
    public CliContext(Directories directories, Path java, Optional<Path> checkout, Clock clock, Terminal terminal) {
        this(directories, java, checkout, clock, terminal, ProgramFiles.ofProcess());
    }

    /** Creates the context from this process's environment and the launcher's system properties. */
    public static CliContext ofProcess() {
        Terminal terminal = Terminal.ofProcess();
        return new CliContext(
                Directories.find(System.getenv(), Path.of(System.getProperty("user.home")), terminal::printErr),
                Path.of(System.getProperty("java.home"), "bin", "java"),
                Optional.ofNullable(System.getProperty("timenet.home")).map(Path::of),
                Clock.systemUTC(),
                terminal);
    }

    /** Returns a non-interactive context with state and data under this folder, and all output on standard error. */
    public CliContext in(Path folder) {
        return new CliContext(
                new Directories(folder.resolve("state"), folder.resolve("data")),
                java,
                checkout,
                clock,
                new Terminal(terminal.err(), terminal.err(), false),
                program);
    }

    /** Returns this context with other standard streams. */
    public CliContext with(Terminal other) {
        return new CliContext(directories, java, checkout, clock, other, program);
    }

    /**
     * Returns the source checkout that images are built from.
     *
     * @throws CommandException if this CLI runs without one
     */
    public Path requireCheckout() {
        return checkout.orElseThrow(
                () -> CommandException.failed("images are built from a checkout of the project; run its ./timenet"));
    }
}

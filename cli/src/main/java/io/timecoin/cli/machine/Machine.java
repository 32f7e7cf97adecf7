package io.timecoin.cli.machine;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/**
 * What commands work with.
 *
 * @param java the Java that nodes and supervisors run on
 * @param checkout the project that this command line was built from, where there is one
 */
public record Machine(
        Directories directories,
        Path java,
        Optional<Path> checkout,
        Clock clock,
        Terminal terminal) {
    /** This machine, as the launcher describes it. */
    public static Machine ofProcess() {
        Terminal terminal = Terminal.ofProcess();
        return new Machine(
                Directories.find(
                        System.getenv(), Path.of(System.getProperty("user.home")), terminal::say),
                Path.of(System.getProperty("java.home"), "bin", "java"),
                Optional.ofNullable(System.getProperty("timenet.home")).map(Path::of),
                Clock.systemUTC(),
                terminal);
    }

    /** This machine with its state and data in a folder apart; what commands print there is no result of this one. */
    public Machine in(Path folder) {
        return new Machine(
                new Directories(folder.resolve("state"), folder.resolve("data")),
                java,
                checkout,
                clock,
                new Terminal(terminal.err(), terminal.err(), false));
    }

    public Networks networks() {
        return new Networks(directories.networks());
    }

    /**
     * The project that images are built from.
     *
     * @throws CommandException if this command line runs without one
     */
    public Path requireCheckout() {
        return checkout.orElseThrow(() ->
                CommandException.failed(
                        "images are built from a checkout of the project; run its ./timenet"));
    }
}

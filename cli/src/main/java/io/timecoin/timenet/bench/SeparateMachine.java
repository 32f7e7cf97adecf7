package io.timecoin.timenet.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.machine.Directories;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.timenet.command.TimenetCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * This machine with folders and ports of its own, so that a benchmark touches no network of the user. What commands
 * print goes beside the result.
 */
record SeparateMachine(Machine machine, Path folder) implements AutoCloseable {
    private static final double NANOS_PER_SECOND = 1e9;

    static SeparateMachine of(Machine machine) throws IOException {
        Path folder = Files.createTempDirectory("timenet-bench-");
        Terminal terminal = machine.terminal();
        SeparateMachine apart =
                new SeparateMachine(
                        new Machine(
                                new Directories(folder.resolve("state"), folder.resolve("data")),
                                machine.java(),
                                machine.checkout(),
                                machine.clock(),
                                new Terminal(terminal.err(), terminal.err(), false)),
                        folder);
        Runtime.getRuntime().addShutdownHook(new Thread(apart::abandon, "end of the benchmark"));
        return apart;
    }

    /** A benchmark that is interrupted leaves nothing running that nobody knows of. */
    private void abandon() {
        if (Files.exists(folder)) {
            ProcessHandle.current().children().forEach(ProcessHandle::destroy);
            if (Files.exists(folder.resolve("state"))) {
                down();
            }
            close();
        }
    }

    void buildImages(List<String> images) {
        images.forEach(image -> seconds("image", "build", image));
    }

    /** Brings up the default network of the checkout; gives the seconds that it took. */
    double up() {
        String base = Integer.toString(PortBlock.anyFree(PortBlock.SLOTS).base());
        Path file = machine.requireCheckout().resolve("manifests/networks/testnet.yaml");
        return seconds("up", file.toString(), "--port-base", base);
    }

    void down() {
        TimenetCommand.commandLine(machine).execute("down", "--data");
    }

    /** Runs a command; gives the seconds that it took. */
    double seconds(String... arguments) {
        long start = System.nanoTime();
        if (TimenetCommand.commandLine(machine).execute(arguments) != 0) {
            throw CommandException.failed(
                    "the benchmark ends: timenet " + String.join(" ", arguments) + " failed");
        }
        return (double) (System.nanoTime() - start) / NANOS_PER_SECOND;
    }

    /** Runs a command as a person does, with the start of its Java; gives the milliseconds that it took. */
    double millisOfProcess(String command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        TestProgram.run(
                List.of(
                        "env",
                        "XDG_STATE_HOME=" + folder.resolve("state"),
                        "XDG_DATA_HOME=" + folder.resolve("data"),
                        machine.requireCheckout().resolve("timenet").toString(),
                        command));
        return (double) Duration.ofNanos(System.nanoTime() - start).toMillis();
    }

    @Override
    public void close() {
        StateFiles.deleteTree(folder);
    }
}

package io.timecoin.tools.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.local.ImageSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * This machine with folders and ports of its own, so that a benchmark touches no network of the user. What commands
 * print goes beside the result.
 */
record SeparateMachine(Machine machine, Path folder) implements AutoCloseable {

    static SeparateMachine of(Machine machine) throws IOException {
        Path folder = Files.createTempDirectory("timenet-bench-");
        SeparateMachine apart = new SeparateMachine(machine.in(folder), folder);
        Runtime.getRuntime().addShutdownHook(new Thread(apart::abandon, "end of the benchmark"));
        return apart;
    }

    /** A benchmark that is interrupted leaves nothing running that nobody knows of. */
    private void abandon() {
        if (Files.exists(folder)) {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            if (Files.exists(folder.resolve("state"))) {
                down();
            }
            close();
        }
    }

    /** Builds the image where it is not there yet. */
    Image image(String name) {
        return new ImageSource(machine).require(ImageReference.parse(name));
    }

    /** Brings up the default network of the checkout; gives the seconds that it took. */
    double up() throws IOException, InterruptedException {
        String base = Integer.toString(PortBlock.anyFree(PortBlock.SLOTS).base());
        Path file = machine.requireCheckout().resolve("manifests/networks/testnet.yaml");
        return seconds("up", file.toString(), "--port-base", base);
    }

    void down() {
        TimenetCommand.commandLine(machine).execute("down", "--data");
    }

    /** Runs a command as a person does, with the start of its Java; gives the seconds that it took. */
    double seconds(String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (start(arguments).waitFor() != 0) {
            throw CommandException.failed(
                    "the benchmark ends: timenet " + String.join(" ", arguments) + " failed");
        }
        return Samples.secondsSince(start);
    }

    /** Starts a command as a person does. */
    Process start(String... arguments) throws IOException {
        ProcessBuilder command =
                new ProcessBuilder(machine.requireCheckout().resolve("timenet").toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.command().addAll(List.of(arguments));
        command.environment().putAll(machine.directories().asEnvironment());
        return command.start();
    }

    @Override
    public synchronized void close() {
        StateFiles.deleteTree(folder);
    }
}

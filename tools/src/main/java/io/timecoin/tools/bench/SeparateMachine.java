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
 * Isolates a benchmark from the user's networks with its own directories and ports. The output of commands is kept out
 * of the results.
 */
record SeparateMachine(Machine machine, Path folder) implements AutoCloseable {

    static SeparateMachine of(Machine machine) throws IOException {
        Path folder = Files.createTempDirectory("timenet-bench-");
        SeparateMachine apart = new SeparateMachine(machine.in(folder), folder);
        Runtime.getRuntime().addShutdownHook(new Thread(apart::abandon, "end of the benchmark"));
        return apart;
    }

    /** Cleans up after an interrupted benchmark, so that no orphaned process remains. */
    private void abandon() {
        if (Files.exists(folder)) {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            if (Files.exists(folder.resolve("state"))) {
                down();
            }
            close();
        }
    }

    /** Returns the image, building it if necessary. */
    Image image(String name) {
        return new ImageSource(machine).require(ImageReference.parse(name));
    }

    /** Starts the checkout's default network, and returns the elapsed seconds. */
    double up() throws IOException, InterruptedException {
        String base = Integer.toString(PortBlock.anyFree(PortBlock.SLOTS).base());
        Path file = machine.requireCheckout().resolve("manifests/networks/testnet.yaml");
        return seconds("up", file.toString(), "--port-base", base);
    }

    void down() {
        TimenetCommand.commandLine(machine).execute("down", "--data");
    }

    /** Runs a command as a user would, including JVM startup, and returns the elapsed seconds. */
    double seconds(String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (start(arguments).waitFor() != 0) {
            throw CommandException.failed(
                    "benchmark aborted: timenet " + String.join(" ", arguments) + " failed");
        }
        return Samples.secondsSince(start);
    }

    /** Starts a command through the launcher, as a user would. */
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

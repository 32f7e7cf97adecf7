package io.timecoin.bench.harness;

import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.platform.SpecSettings;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.local.ImageSource;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Isolates a benchmark from the user's networks with its own directories and ports. The output of commands is kept out
 * of the results.
 *
 * @param teardown held while a command starts, networks or files are removed, or logs are copied, because after an
 *     interrupt the benchmark runs on beside the shutdown hook. It is fair, so that a waiting hook comes next
 */
public record BenchSandbox(CliContext context, Path folder, Lock teardown) implements AutoCloseable {
    public static final String DEFAULT = "manifests/networks/testnet.yaml";

    /** The default network with the manual's settings for a busy node. */
    public static final String BUSY = "manifests/networks/busy.yaml";

    /** Where {@link CliContext#in} keeps the local networks. */
    private static final String STATE = "state";

    /** Time for a program to remove its own files after an interrupt. A masternode would wait minutes for a quorum. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    public static BenchSandbox of(CliContext context) throws IOException {
        Path folder = Files.createTempDirectory("timenet-bench-");
        BenchSandbox sandbox = new BenchSandbox(context.in(folder), folder, new ReentrantLock(true));
        Runtime.getRuntime().addShutdownHook(new Thread(sandbox::cleanUpAfterInterrupt, "end of the benchmark"));
        return sandbox;
    }

    /** Cleans up after an interrupted benchmark, so that no orphaned process remains. */
    private void cleanUpAfterInterrupt() {
        // It is never released, so that the benchmark writes no logs into the deleted folder before the JVM halts.
        teardown.lock();
        if (Files.exists(folder)) {
            Subprocess.stop(ProcessHandle.current().descendants().toList(), GRACE);
            if (Files.exists(folder.resolve(STATE))) {
                down();
            }
            close();
        }
    }

    /** Returns the image, building it if necessary. */
    public Image image(String name) {
        return new ImageSource(context).require(ImageReference.parse(name));
    }

    /** Builds the node of another built checkout. */
    public Image imageOf(Path checkout) {
        return new ImageSource(ofCheckout(checkout).context())
                .build(ImageReference.parse("time-node:baseline"), Map.of());
    }

    /**
     * Returns a view of this sandbox that starts networks with the programs of another built checkout. Do not close it.
     */
    public BenchSandbox ofCheckout(Path checkout) {
        return new BenchSandbox(
                new CliContext(
                        context.directories(),
                        context.java(),
                        Optional.of(checkout.toAbsolutePath()),
                        context.clock(),
                        context.terminal()),
                folder,
                teardown);
    }

    /** Returns the variables of the nodes of {@link #BUSY}. */
    public Map<String, String> busySettings() throws IOException {
        TimeNetworkSpec spec =
                TimeNetworkCodec.parse(Files.readString(context.requireCheckout().resolve(BUSY))).getSpec();
        return new SpecSettings(spec).literalEnvironment(spec.masternodes().getFirst());
    }

    /** Starts the checkout's default network, and returns the elapsed seconds. */
    public double up() throws IOException, InterruptedException {
        return up(DEFAULT);
    }

    /** The same for a manifest of the checkout. */
    public double up(String manifest) throws IOException, InterruptedException {
        String base = Integer.toString(PortBlock.anyFree(PortBlock.SLOTS).base());
        Path file = context.requireCheckout().resolve(manifest);
        return seconds("up", file.toString(), "--port-base", base);
    }

    /** Returns the network that runs in this sandbox. */
    public NetworkFolder network() {
        return Networks.of(context).existing(Optional.empty());
    }

    public LocalFunds funds() {
        return new LocalFunds(context, network());
    }

    /** Returns the processes of the network's running nodes. */
    public List<ProcessHandle> nodeProcesses() {
        return network().nodes().stream().flatMap(node -> node.running().stream()).toList();
    }

    /** Reports the progress of a benchmark. */
    public void progress(String activity) {
        context.terminal().printErr(activity);
    }

    /** Removes the network. Its logs stay in the sandbox, because a round also ends here when it fails. */
    public void down() {
        tearDown(() -> {
            setLogsAside();
            TimenetCommand.commandLine(context).execute("down", "--data");
        });
    }

    /** Saves the logs of the running local networks for {@link #keepLogs}, in place of those of earlier ones. */
    public void setLogsAside() {
        tearDown(this::copyLogsAside);
    }

    private void copyLogsAside() {
        Path aside = folder.resolve("last-network");
        StateFiles.deleteTree(aside);
        try {
            NodeLogs.copy(folder.resolve(STATE), aside);
        } catch (IOException e) {
            context.terminal().printErr("cannot save the nodes' logs: " + e);
        }
    }

    /** Copies all logs to a folder that outlives the sandbox, and names it. */
    public void keepLogs() {
        tearDown(this::copyLogsOut);
    }

    private void copyLogsOut() {
        try {
            if (!NodeLogs.below(folder).isEmpty()) {
                Path kept = Files.createTempDirectory("timenet-bench-logs-");
                NodeLogs.copy(folder, kept);
                context.terminal().printErr("the nodes' logs are kept in " + kept);
            }
        } catch (IOException e) {
            context.terminal().printErr("cannot keep the nodes' logs: " + e);
        }
    }

    /** Runs a command as a user would, including JVM startup, and returns the elapsed seconds. */
    public double seconds(String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (start(arguments).waitFor() != 0) {
            throw CommandException.failed("benchmark aborted: timenet " + String.join(" ", arguments) + " failed");
        }
        return Samples.secondsSince(start);
    }

    /** Starts a command through the launcher, as a user would. */
    public Process start(String... arguments) throws IOException {
        teardown.lock();
        try {
            return command("timenet", arguments).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        } finally {
            teardown.unlock();
        }
    }

    /** Prepares a run of one of the checkout's launchers in this sandbox. */
    public ProcessBuilder command(String launcher, String... arguments) {
        ProcessBuilder command =
                new ProcessBuilder(context.requireCheckout().resolve(launcher).toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.command().addAll(List.of(arguments));
        command.environment().putAll(context.directories().asEnvironment());
        return command;
    }

    /** Deletes a folder of this sandbox with all that is in it. */
    public void delete(Path tree) {
        tearDown(() -> StateFiles.deleteTree(tree));
    }

    @Override
    public void close() {
        delete(folder);
    }

    private void tearDown(Runnable step) {
        exclusively(step);
        // If an interrupt came during the step, the benchmark stops here instead of beginning its next round.
        exclusively(() -> {});
    }

    private void exclusively(Runnable step) {
        teardown.lock();
        try {
            step.run();
        } finally {
            teardown.unlock();
        }
    }
}

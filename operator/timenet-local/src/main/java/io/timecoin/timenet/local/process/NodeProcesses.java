package io.timecoin.timenet.local.process;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.image.StartupCache;
import io.timecoin.timenet.state.Assignment;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts and stops the processes of a network's masternodes. They outlive their parent process.
 *
 * @param java the {@code java} executable that runs the nodes
 */
public record NodeProcesses(NetworkFolder network, ImageStore images, Path java) {
    /** The size in bytes above which a log is rotated when its node starts. */
    private static final long MAX_LOG = 16L << 20;

    private static final String MARKER = "-Dtimenet.node=";

    /** The environment variables that a node inherits from its parent process. */
    private static final List<String> INHERITED = List.of("PATH", "HOME", "LANG", "LC_ALL", "LC_CTYPE", "TZ");

    /** Moves a masternode's process one step towards its desired state. */
    public void converge(NodeFolder node, Instant now) throws IOException {
        switch (ProcessStep.next(facts(node), now)) {
            case ProcessStep.Start start -> start(node, start.crashes());
            case ProcessStep.Terminate _ when node.stopped() -> terminateNow(node, now);
            case ProcessStep.Terminate _ -> terminate(node, now);
            case ProcessStep.Kill _ -> kill(node);
            case ProcessStep.Wait _ -> {}
        }
    }

    public ProcessStep.Facts facts(NodeFolder node) {
        Optional<ProcessRecord> process = node.process();
        return new ProcessStep.Facts(
                node.assignment().map(Assignment::revision).filter(id -> !id.isEmpty()),
                node.stopped() || node.isHibernated(),
                Files.exists(node.stopNow()),
                process,
                node.running().isPresent());
    }

    /** Sends SIGTERM to a masternode's process, if it is running. */
    public static void terminate(NodeFolder node, Instant now) {
        node.running()
                .ifPresent(handle -> {
                    node.recordProcess(node.process().orElseThrow().stopping(now));
                    handle.destroy();
                });
    }

    /** Like {@link #terminate}, but the node stops even if the quorum needs it. */
    public static void terminateNow(NodeFolder node, Instant now) {
        try {
            skipShutdownWait(node);
            terminate(node, now);
        } catch (UncheckedIOException notRecorded) {
            // Stopping a network must work on a full disk: it is how users free one.
            node.running().ifPresent(ProcessHandle::destroy);
        }
    }

    /** Makes a masternode skip the coordinated wait in its current or next shutdown. */
    public static void skipShutdownWait(NodeFolder node) {
        if (node.running().isPresent() && Files.isDirectory(node.data())) {
            StateFiles.writeTransient(node.stopNow(), "");
        }
    }

    /** Sends SIGKILL to a masternode's process; returns false if it is not running. */
    public static boolean kill(NodeFolder node) {
        return node.running().map(ProcessHandle::destroyForcibly).isPresent();
    }

    /**
     * Terminates a masternode immediately, and kills it if it outlasts the grace period.
     *
     * @return false if it is still running
     */
    public static boolean stopAndWait(NodeFolder node, Instant now) {
        terminateNow(node, now);
        if (Poller.until(ProcessStep.GRACE, () -> node.running().isEmpty())) {
            return true;
        }
        kill(node);
        return Poller.until(ProcessStep.GRACE, () -> node.running().isEmpty());
    }

    /**
     * Adopts an unrecorded process, whose parent was killed between starting and recording it.
     *
     * @param crashes the crash count to record
     * @return whether such a process was found
     */
    public static boolean adopt(NodeFolder node, int crashes) {
        Optional<ProcessHandle> unrecorded = Processes.findByCommandLine(markerFlag(node));
        String revision = StateFiles.readText(node.startingFile()).orElse("");
        unrecorded.ifPresent(handle -> node.recordProcess(Processes.record(handle, revision, crashes)));
        return unrecorded.isPresent();
    }

    /** Starts a masternode unless it is already running, so that it never runs twice. */
    private void start(NodeFolder node, int crashes) throws IOException {
        if (adopt(node, crashes)) {
            return;
        }
        Assignment assignment = node.assignment().orElseThrow();
        RevisionTemplate template = template(assignment.revision());
        Image image = image(template);
        prepare(node);
        StateFiles.writeTransient(node.startingFile(), assignment.revision());
        ProcessHandle handle = builder(node, assignment, template, image).start().toHandle();
        node.recordProcess(Processes.record(handle, assignment.revision(), crashes));
    }

    private RevisionTemplate template(String revision) throws IOException {
        return new RevisionStore(network)
                .find(revision)
                .orElseThrow(() -> new IOException("revision " + revision + " is not in the state folder"));
    }

    private Image image(RevisionTemplate template) throws IOException {
        return images.find(ImageReference.parse(template.image()))
                .orElseThrow(() -> new IOException(missingImage(template)));
    }

    static String missingImage(RevisionTemplate template) {
        return "there is no image %s; timenet image build %s builds this checkout under that name"
                .formatted(template.image(), template.image());
    }

    private void prepare(NodeFolder node) throws IOException {
        StateFiles.deleteTree(temporary(node));
        Files.deleteIfExists(node.stopNow());
        Files.createDirectories(temporary(node));
        if (Files.exists(node.log()) && Files.size(node.log()) > MAX_LOG) {
            Files.move(node.log(), node.rotatedLog(), StandardCopyOption.REPLACE_EXISTING);
        }
        node.markLogOffset();
    }

    private ProcessBuilder builder(NodeFolder node, Assignment assignment, RevisionTemplate template, Image image) {
        List<String> command =
                new ArrayList<>(image.command(java, List.of("run", "--config", node.configuration().toString())));
        command.addAll(1, List.of(markerFlag(node), "-Djava.io.tmpdir=" + temporary(node)));
        return withSettings(command, assignment.pool(), template, image)
                .directory(node.path().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(node.log().toFile()));
    }

    static ProcessBuilder withSettings(List<String> command, String pool, RevisionTemplate template, Image image) {
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(INHERITED);
        environment.putAll(image.environment());
        environment.putAll(template.environmentOf(pool));
        StartupCache.yieldToUserOptions(builder);
        return builder;
    }

    /**
     * Runs a {@code time-node} command to completion on this process's terminal, with the masternode's image and
     * settings.
     *
     * @return the exit code
     */
    public int runTool(NodeFolder node, List<String> arguments) throws IOException, InterruptedException {
        return tool(node, arguments).inheritIO().start().waitFor();
    }

    public ProcessBuilder tool(NodeFolder node, List<String> arguments) throws IOException {
        Assignment assignment =
                node.assignment()
                        .filter(assigned -> !assigned.revision().isEmpty())
                        .orElseThrow(() ->
                                CommandException.notFound(node.name() + " has no data yet: it was never started"));
        RevisionTemplate template = template(assignment.revision());
        Image image = image(template);
        return withSettings(
                image.command(java, withDataArguments(node, arguments)), assignment.pool(), template, image);
    }

    /** Appends the masternode's data directory or configuration file for commands that need it. */
    private static List<String> withDataArguments(NodeFolder node, List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        String command = arguments.getFirst();
        if (command.equals("inspect") && arguments.size() == 1) {
            all.add(node.data().toString());
        } else if (!List.of("inspect", "keys").contains(command)) {
            all.addAll(List.of("--config", node.configuration().toString()));
        }
        return all;
    }

    /** The node's temporary directory. A killed node leaves files there, so each start clears it. */
    private static Path temporary(NodeFolder node) {
        return node.path().resolve("tmp");
    }

    /** Finds the processes of a network's masternodes by their command lines, also if its folder is gone. */
    public static List<ProcessHandle> findAll(NetworkFolder network) {
        return Processes.havingInCommandLine(MARKER + network.path() + "/").filter(Processes::seesSameFiles).toList();
    }

    /**
     * Kills processes of masternodes whose folder is gone. They cannot be told to skip the wait for their peers.
     *
     * @throws CommandException if one outlasts the grace period
     */
    public static void killAll(List<ProcessHandle> nodes) {
        nodes.forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle node : nodes) {
            if (!Poller.until(ProcessStep.GRACE, () -> !Processes.isRunning(node.pid()))) {
                throw CommandException.failed("process " + node.pid() + " is still running after SIGKILL");
            }
        }
    }

    /** A marker that the node ignores. It comes first in the command line and identifies the process. */
    private static String markerFlag(NodeFolder node) {
        return MARKER + node.path();
    }
}

package io.timecoin.timenet.local.process;

import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.ConfigCheck;
import io.timecoin.operator.rollout.Preflight;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.state.Assignment;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs the preflight of a local network: the new image checks the settings of each changed pool in a process of its
 * own.
 *
 * <p>Only a parent learns an exit code, and a check changes nothing. So a new supervisor kills the checks of its
 * predecessor and starts them again. Not thread-safe.
 */
public final class PreflightProcesses implements AutoCloseable {
    private final NetworkFolder network;
    private final NodeProcesses processes;
    private final Map<String, Check> byPool = new TreeMap<>();
    private Optional<Attempt> attempt = Optional.empty();

    /** The same revision can be checked twice, so the start is part of an attempt's identity. */
    private record Attempt(String revision, Instant since) {}

    private sealed interface Check {
        record Started(Process process, Path log) implements Check {}

        record NotStarted(PreflightResult result) implements Check {}
    }

    public PreflightProcesses(NodeProcesses processes) {
        this.network = processes.network();
        this.processes = processes;
    }

    /**
     * Starts the checks that the stored rollout waits for, and removes all others. Does not wait for any.
     *
     * @return the results of those that have ended, by pool
     */
    public Map<String, PreflightResult> reconcile(TimeNetworkStatus stored) {
        RolloutStatus rollout = stored.rollout();
        Optional<PreflightStatus> running = Preflight.running(stored);
        if (rollout == null || running.isEmpty()) {
            clear();
            return Map.of();
        }
        Optional<Attempt> wanted = Optional.of(new Attempt(rollout.revision(), running.get().since()));
        if (!attempt.equals(wanted)) {
            clear();
            start(rollout.revision(), running.get().pools());
            attempt = wanted;
        }
        Map<String, PreflightResult> results = new TreeMap<>();
        byPool.forEach((pool, check) -> resultOf(check).ifPresent(end -> results.put(pool, end)));
        return Collections.unmodifiableMap(results);
    }

    /** Pools with equal variables share a check. */
    private void start(String revision, List<String> pools) {
        Optional<RevisionTemplate> template = new RevisionStore(network).find(revision);
        Map<Map<String, String>, Check> byVariables = new HashMap<>();
        for (String pool : pools) {
            byPool.put(
                    pool,
                    template.map(stored ->
                                    byVariables.computeIfAbsent(stored.environmentOf(pool), _ -> start(stored, pool)))
                            .orElseGet(() -> skipped("revision %s is not in the state folder".formatted(revision))));
        }
    }

    private Check start(RevisionTemplate template, String pool) {
        Optional<Image> image = processes.images().find(ImageReference.parse(template.image()));
        if (image.isEmpty()) {
            return new Check.NotStarted(new PreflightResult.Failed(NodeProcesses.missingImage(template)));
        }
        Optional<NodeFolder> node = nodeFor(pool);
        if (node.isEmpty()) {
            return skipped("no masternode has a configuration file");
        }
        Path log = network.preflight().resolve(pool + ".log");
        List<String> command =
                new ArrayList<>(
                        image.get()
                                .command(
                                        processes.java(),
                                        ConfigCheck.arguments(node.get().configuration().toString())));
        command.add(1, markerFlag(log));
        try {
            Files.createDirectories(network.preflight());
            Process process =
                    NodeProcesses.withSettings(command, pool, template, image.get())
                            .directory(network.preflight().toFile())
                            .redirectInput(new File("/dev/null"))
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
            return new Check.Started(process, log);
        } catch (IOException e) {
            return skipped("the check cannot be started: " + e.getMessage());
        }
    }

    /** Returns the masternode whose configuration file is checked. A pool without replicas borrows another's. */
    private Optional<NodeFolder> nodeFor(String pool) {
        List<NodeFolder> nodes = network.nodes();
        return nodes.stream()
                .filter(node -> node.assignment().map(Assignment::pool).equals(Optional.of(pool)))
                .findFirst()
                .or(() -> nodes.stream().findFirst());
    }

    private static Check skipped(String reason) {
        return new Check.NotStarted(new PreflightResult.Skipped(reason));
    }

    private static Optional<PreflightResult> resultOf(Check check) {
        return switch (check) {
            case Check.NotStarted(PreflightResult result) -> Optional.of(result);
            case Check.Started(Process process, Path log) ->
                    process.isAlive()
                            ? Optional.empty()
                            : Optional.of(ConfigCheck.resultOf(process.exitValue(), NodeFailure.tail(log, 0)));
        };
    }

    private void clear() {
        killOwn();
        removeAll(network);
    }

    private void killOwn() {
        for (Check check : byPool.values()) {
            if (check instanceof Check.Started started) {
                started.process().destroyForcibly();
            }
        }
        byPool.clear();
        attempt = Optional.empty();
    }

    /** Kills a network's checks, whichever supervisor started them, and deletes their logs. */
    public static void removeAll(NetworkFolder network) {
        for (Path log : StateFiles.entries(network.preflight())) {
            Processes.findByCommandLine(markerFlag(log)).ifPresent(ProcessHandle::destroyForcibly);
        }
        StateFiles.deleteTree(network.preflight());
    }

    /** A marker that the node ignores. The log exists before its process, so every process can be found. */
    private static String markerFlag(Path log) {
        return "-Dtimenet.preflight=" + log;
    }

    /**
     * Kills only the checks that this instance started: a command that observes the network leaves the supervisor's.
     */
    @Override
    public void close() {
        killOwn();
    }
}

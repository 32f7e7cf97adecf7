package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.wan.Wan;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A container with its own systemd, users and network. It sees this machine's files through an overlay that is
 * discarded on exit.
 */
final class Host implements AutoCloseable {
    /** The mount point of the shared directory. */
    static final String GIVEN = "/given/";

    private static final String POLICY = "/usr/sbin/policy-rc.d";

    private final String name;
    private final Process machine;

    /**
     * Starts the host and waits until packages can be installed.
     *
     * @param network the network namespace to run in
     * @param given a directory of this machine to mount read-only
     */
    Host(String name, String network, Path given) {
        this.name = name;
        this.machine = start(name, network, given);
        try {
            prepare();
        } catch (AssertionError | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void prepare() {
        Eventually.await("systemd of " + name, this::isUp);
        // Container images forbid packages from starting services; a real host does not.
        run("rm", "-f", POLICY);
        // Otherwise every installation parses this machine's package lists.
        run("rm", "-rf", "/etc/apt/sources.list", "/etc/apt/sources.list.d");
    }

    /** The prerequisites that this machine lacks. */
    static List<String> missing() {
        Stream<String> programs =
                Stream.of("systemd-nspawn", "unshare", "apt-get", "ar", "curl")
                        .filter(program -> !Command.isThere(program));
        return Stream.concat(Wan.missing().stream(), programs).toList();
    }

    private static Process start(String name, String network, Path given) {
        try {
            Path root = Files.createDirectories(given.resolveSibling(name));
            Process started =
                    new ProcessBuilder(
                                    // Keeps the bind mount private to this process.
                                    "unshare",
                                    "--mount",
                                    "sh",
                                    "-c",
                                    "mount --bind / \"$0\" && exec systemd-nspawn \"$@\"",
                                    root.toString(),
                                    "--directory=" + root,
                                    "--volatile=overlay",
                                    "--machine=" + network,
                                    "--network-namespace-path=/run/netns/" + network,
                                    "--bind-ro=" + given + ":" + GIVEN,
                                    "--register=no",
                                    "--keep-unit",
                                    "--link-journal=no",
                                    "--console=pipe",
                                    "--boot",
                                    "--",
                                    // Starts none of this machine's own services.
                                    "--unit=sysinit.target")
                            .redirectErrorStream(true)
                            .redirectOutput(given.resolveSibling(name + ".log").toFile())
                            .start();
            started.getOutputStream().close();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String name() {
        return name;
    }

    private boolean isUp() {
        assertThat(machine.isAlive()).as("%s runs; see its log", name).isTrue();
        return systemd().isPresent() && answers("systemctl", "is-active", "--quiet", "sysinit.target");
    }

    /** Short-lived child processes run before systemd does. */
    private Optional<ProcessHandle> systemd() {
        return machine.children().filter(child -> child.info().command().orElse("").endsWith("/systemd")).findAny();
    }

    private boolean answers(String... command) {
        return new RunningCommand(inside(command)).finish().exitCode() == 0;
    }

    /** Runs a program on the host and returns its output. Fails the test unless the exit code is 0. */
    String run(String... command) {
        return Command.run(inside(command));
    }

    /** Installs a package, allowing downgrades. */
    void install(String packaged) {
        // Otherwise every installation reindexes all of this machine's man pages.
        run("rm", "-f", "/var/lib/man-db/auto-update");
        run("apt-get", "install", "--yes", "--allow-downgrades", packaged);
    }

    /** Installs a package under a policy that forbids service restarts. */
    void installWithoutRestarts(String packaged) {
        run("sh", "-c", "printf '#!/bin/sh\\nexit 101\\n' > $0 && chmod +x $0", POLICY);
        install(packaged);
        run("rm", POLICY);
    }

    private ProcessBuilder inside(String... command) {
        long systemd = systemd().orElseThrow().pid();
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "nsenter",
                                "--target=" + systemd,
                                "--mount",
                                "--uts",
                                "--ipc",
                                "--net",
                                "--pid",
                                "--cgroup"));
        all.addAll(List.of(command));
        return new ProcessBuilder(all);
    }

    /** The node's status, or empty if it does not respond. */
    Optional<NodeStatus> status() {
        CommandResult answer = new RunningCommand(inside("curl", "-fs", "http://127.0.0.1:24101/status")).finish();
        return answer.exitCode() == 0 ? Optional.of(StatusCodec.parse(answer.output())) : Optional.empty();
    }

    /** The node's chain height, or -1 if it does not respond. */
    long height() {
        return status().map(status -> status.chain().height()).orElse(-1L);
    }

    boolean isReady() {
        return status().filter(status -> status.readiness().ready()).isPresent();
    }

    /** Whether the node's head block is from the latest slot. */
    boolean isInTime(Duration interval) {
        return status().filter(status -> Node.hasBlockWithin(status, interval.multipliedBy(2))).isPresent();
    }

    /** How many times the service has started. */
    long starts() {
        return log().lines().filter(line -> line.startsWith("Started ")).count();
    }

    /** The service's journal, across all restarts. */
    String log() {
        return run("journalctl", "--unit=time-node", "--output=cat", "--quiet");
    }

    /** Kills the host, because a graceful shutdown would wait until the other masternodes can keep a quorum. */
    @Override
    public void close() {
        // A host that is still booting has no systemd yet.
        do {
            machine.children().forEach(ProcessHandle::destroyForcibly);
        } while (machine.onExit().completeOnTimeout(machine, 1, TimeUnit.SECONDS).join().isAlive());
    }
}

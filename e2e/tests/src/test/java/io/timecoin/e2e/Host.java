package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A host of a test, with a systemd, users and a network of its own. It has the files of this machine; what is changed there
 * goes with it.
 */
final class Host implements AutoCloseable {
    /** Where it finds the folder that it was given. */
    static final String GIVEN = "/given/";

    private static final String POLICY = "/usr/sbin/policy-rc.d";

    private final String name;
    private final Process machine;

    /**
     * Starts it, and waits until programs can be installed.
     *
     * @param network namespace of the network that it is in
     * @param given a folder of this machine that it may read
     */
    Host(String name, String network, Path given) {
        this.name = name;
        this.machine = start(name, network, given);
        Eventually.await("systemd of " + name, this::isUp);
        // Container images forbid packages to start services; a real host does not.
        run("rm", "-f", POLICY);
    }

    /** What this machine lacks to have such hosts. */
    static List<String> missing() {
        Stream<String> programs =
                Stream.of("systemd-nspawn", "unshare", "nsenter", "ip", "apt-get", "ar", "curl")
                        .filter(program -> !Command.isThere(program));
        boolean isRoot = System.getProperty("user.name").equals("root");
        return Stream.concat(isRoot ? Stream.of() : Stream.of("root"), programs).toList();
    }

    private static Process start(String name, String network, Path given) {
        try {
            Path root = Files.createDirectories(given.resolveSibling(name));
            Process started =
                    new ProcessBuilder(
                                    // The mount is seen by this process alone.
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
                                    // Nothing that this machine itself serves.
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
        return systemd().isPresent()
                && answers("systemctl", "is-active", "--quiet", "sysinit.target");
    }

    /** Other children come and go before it. */
    private Optional<ProcessHandle> systemd() {
        return machine.children()
                .filter(child -> child.info().command().orElse("").endsWith("/systemd"))
                .findAny();
    }

    private boolean answers(String... command) {
        return new RunningCommand(inside(command)).finish().exitCode() == 0;
    }

    /** What a program on it says; the test fails if it does not end well. */
    String run(String... command) {
        return Command.run(inside(command));
    }

    /** Installs a package, also in place of a newer one. */
    void install(String packaged) {
        // Else every installation indexes all manual pages of this machine anew.
        run("rm", "-f", "/var/lib/man-db/auto-update");
        run("apt-get", "install", "--yes", "--allow-downgrades", packaged);
    }

    /** Installs a package while the host's policy forbids packages to restart services. */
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

    /** What its node says of itself; nothing while it does not answer. */
    Optional<NodeStatus> status() {
        return answers("curl", "-fso", "/run/status", "http://127.0.0.1:24101/status")
                ? Optional.of(StatusCodec.parse(run("cat", "/run/status")))
                : Optional.empty();
    }

    /** Height of its node's chain, -1 while it does not answer. */
    long height() {
        return status().map(status -> status.chain().height()).orElse(-1L);
    }

    /** Whether its node can be relied on. */
    boolean isReady() {
        return status().filter(status -> status.readiness().ready()).isPresent();
    }

    /** Whether the newest block of its node is that of the newest slot. */
    boolean isInTime(Duration interval) {
        return status().flatMap(status -> status.chain().headTime())
                .filter(slot -> slot.plus(interval.multipliedBy(2)).isAfter(Instant.now()))
                .isPresent();
    }

    /** How often its service was started. */
    long starts() {
        return log().lines().filter(line -> line.startsWith("Started ")).count();
    }

    /** Of its service, over all starts. */
    String log() {
        return run("journalctl", "--unit=time-node", "--output=cat", "--quiet");
    }

    /** Takes its power away: a masternode that is told to stop would wait until its chain can spare it. */
    @Override
    public void close() {
        machine.children().forEach(ProcessHandle::destroyForcibly);
        machine.onExit().join();
    }
}

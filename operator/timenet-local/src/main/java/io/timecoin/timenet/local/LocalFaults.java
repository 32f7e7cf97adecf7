package io.timecoin.timenet.local;

import io.timecoin.api.NodeAccess;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.platform.Faults;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Injects faults into a local network with signals. */
final class LocalFaults implements Faults, Faults.Freezer {
    private final LocalNetwork network;
    private final Map<String, ProcessHandle> frozen = new HashMap<>();

    LocalFaults(LocalNetwork network) {
        this.network = network;
    }

    @Override
    public Optional<NodeAccess> access(String masternode) {
        NodeFolder node = network.folder().node(masternode);
        return node.running().map(_ -> node.access(network.ports()));
    }

    /** The stop is recorded as requested, because the supervisor would take repeated kills for a crash loop. */
    @Override
    public void kill(String masternode) {
        NodeFolder node = network.folder().node(masternode);
        Optional<ProcessHandle> running = node.running();
        if (running.isPresent()) {
            node.recordProcess(node.process().orElseThrow().stopping(now()));
            running.get().destroyForcibly();
        }
    }

    @Override
    public void restart(String masternode) {
        NodeProcesses.terminate(network.folder().node(masternode), now());
    }

    private Instant now() {
        return network.context().clock().instant();
    }

    @Override
    public Optional<Faults.Freezer> freezer() {
        return Optional.of(this);
    }

    @Override
    public void freeze(String masternode) {
        Optional<ProcessHandle> running = network.folder().node(masternode).running();
        if (running.isPresent()) {
            frozen.put(masternode, running.get());
            signal("STOP", running.get());
        }
    }

    @Override
    public void thaw(String masternode) {
        Optional.ofNullable(frozen.remove(masternode))
                .filter(ProcessHandle::isAlive)
                .ifPresent(process -> signal("CONT", process));
    }

    /** Java sends only SIGTERM and SIGKILL. The shell has {@code kill} even where no such program is installed. */
    private static void signal(String name, ProcessHandle process) {
        String command = "kill -s %s %d".formatted(name, process.pid());
        try {
            Process shell =
                    new ProcessBuilder("/bin/sh", "-c", command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            if (shell.onExit().join().exitValue() != 0 && process.isAlive()) {
                throw new IOException(command + " failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        List.copyOf(frozen.keySet()).forEach(this::thaw);
    }
}

package io.timecoin.timenet.state;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Gives access to a local masternode's directory. */
public record NodeFolder(Path path) {
    /** File names within {@link #identity()}. */
    public static final String KEY = "key.pem";

    public static final String PUBLIC_KEY = "public";

    public String name() {
        return path.getFileName().toString();
    }

    /** Holds the private and public key; created once, atomically. */
    public Path identity() {
        return path.resolve("identity");
    }

    /** The private key in PEM, readable by its owner only. */
    public Path key() {
        return identity().resolve(KEY);
    }

    /** The public key in hexadecimal digits, once there is an identity. */
    public Optional<String> publicKey() {
        return StateFiles.readText(identity().resolve(PUBLIC_KEY)).map(String::strip);
    }

    public Path configuration() {
        return path.resolve("node.yaml");
    }

    public Path data() {
        return path.resolve("data");
    }

    /** The database with the blocks. */
    public Path store() {
        return data().resolve("chain");
    }

    /** The file that a process locks for as long as it uses the data. */
    public Path dataLock() {
        return data().resolve("lock");
    }

    /** The RPC cookie, which the node regenerates at each start. */
    public Path cookie() {
        return path.resolve(StateLayout.COOKIE);
    }

    /** While this file exists, a stopping node exits without waiting until the quorum can tolerate losing it. */
    public Path stopNow() {
        return data().resolve("stop.now");
    }

    /** Holds the revision of the latest start, and is written just before it. */
    public Path startingFile() {
        return path.resolve("starting");
    }

    public Path log() {
        return path.resolve("node.log");
    }

    /**
     * The file that the masternode writes to. That is {@link #log()}, unless a log rotator has moved it: the process
     * then keeps writing to the moved file, which Linux shows as its standard output.
     */
    public Path currentLog() {
        return running()
                .map(process -> Path.of("/proc", Long.toString(process.pid()), "fd", "1"))
                .filter(Files::isRegularFile)
                .orElseGet(this::log);
    }

    /** The log before its last rotation. */
    public Path rotatedLog() {
        return path.resolve("node.log.1");
    }

    /** The position in {@link #log()} at which the output of the latest process begins. */
    public long logOffset() {
        return StateFiles.readTransient(logOffsetFile(), Long.class).orElse(0L);
    }

    /** Records that a process is about to start and append to the log. */
    public void markLogOffset() throws IOException {
        if (Files.exists(log())) {
            StateFiles.writeTransient(logOffsetFile(), Files.size(log()) + "\n");
        } else {
            StateFiles.delete(logOffsetFile());
        }
    }

    /** Whether an earlier process has left output, before {@link #logOffset()} or in {@link #rotatedLog()}. */
    public boolean hasPreviousLog() {
        return Files.exists(logOffsetFile()) || Files.exists(rotatedLog());
    }

    private Path logOffsetFile() {
        return path.resolve("log-offset");
    }

    /** Whether the masternode has only its key, and no assignment. */
    public boolean isRetired() {
        return !Files.exists(path.resolve(StateLayout.ASSIGNMENT));
    }

    public Optional<Assignment> assignment() {
        return StateFiles.read(path.resolve(StateLayout.ASSIGNMENT), Assignment.class);
    }

    /** Its index in the network's port block; 0 without an assignment. */
    public int slot() {
        return assignment().map(Assignment::slot).orElse(0);
    }

    /** Its RPC address, with the cookie of its last start. */
    public NodeAccess access(PortBlock ports) {
        return new NodeAccess(ports.rpcUri(slot()), StateFiles.readText(cookie()).map(String::strip));
    }

    public void assign(Assignment assignment) {
        StateFiles.write(path.resolve(StateLayout.ASSIGNMENT), assignment);
    }

    /** Removes the masternode's assignment and process record. Its key is kept. */
    public void retire() {
        StateFiles.delete(path.resolve(StateLayout.PROCESS));
        StateFiles.delete(path.resolve(StateLayout.ASSIGNMENT));
    }

    /** The process that was started last, alive or not. */
    public Optional<ProcessRecord> process() {
        return StateFiles.readTransient(path.resolve(StateLayout.PROCESS), ProcessRecord.class);
    }

    /** Whether the masternode was ever started, so that its key and data may matter. */
    public boolean hasRun() {
        return Files.exists(path.resolve(StateLayout.PROCESS)) || Files.exists(data());
    }

    /** The process of the masternode, if it runs. */
    public Optional<ProcessHandle> running() {
        return process().flatMap(record -> Processes.find(record, path));
    }

    public void recordProcess(ProcessRecord process) {
        StateFiles.writeTransient(path.resolve(StateLayout.PROCESS), StateFiles.toJson(process) + "\n");
    }

    /** Whether the user has stopped the masternode. */
    public boolean stopped() {
        return isMarked("stopped");
    }

    public void setStopped(boolean stopped) {
        mark("stopped", stopped);
    }

    /** Whether the spec hibernates the masternode. */
    public boolean isHibernated() {
        return isMarked("asleep");
    }

    public void setHibernated(boolean asleep) {
        if (asleep != isHibernated()) {
            mark("asleep", asleep);
        }
    }

    private boolean isMarked(String marker) {
        return Files.exists(path.resolve(marker));
    }

    private void mark(String marker, boolean isSet) {
        try {
            if (isSet) {
                Files.createDirectories(path);
                Files.writeString(path.resolve(marker), "");
            } else {
                Files.deleteIfExists(path.resolve(marker));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.timecoin.timenet.state;

import io.timecoin.api.text.SecretMask;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLayout;
import io.timecoin.cli.context.StateLock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.MaskedStatus;
import io.timecoin.operator.platform.SpecSecrets;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Gives access to a local network's directory: its spec, its status and its masternodes' directories. */
public record NetworkFolder(Path path) {
    /** Most commands hold the lock briefly; an image build holds it longer. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

    public String name() {
        return path.getFileName().toString();
    }

    /** Whether a desired state has been stored. */
    public boolean exists() {
        return Files.exists(desiredFile());
    }

    /** Returns the current desired state. */
    public Optional<TimeNetwork> desired() {
        return readManifest(
                desiredFile(),
                "restore it, or copy applied.yaml beside it, the last manifest that was applied, over it");
    }

    /** Returns when the desired state was written, in epoch milliseconds; 0 if unknown. */
    public long desiredAt() {
        return desiredFile().toFile().lastModified();
    }

    public void setDesired(TimeNetwork network) {
        StateFiles.writeText(desiredFile(), TimeNetworkCodec.toYaml(network));
    }

    /** Returns the last applied manifest; commands may have changed the desired state since. */
    public Optional<TimeNetwork> applied() {
        return readManifest(appliedFile(), "restore or remove it");
    }

    private static Optional<TimeNetwork> readManifest(Path file, String remedy) {
        Optional<String> text = StateFiles.readText(file);
        try {
            // The YAML word null parses as nothing.
            return text.map(yaml ->
                    Optional.ofNullable(TimeNetworkCodec.parse(yaml))
                            .orElseThrow(() -> new IllegalArgumentException("no value")));
        } catch (UncheckedIOException | IllegalArgumentException e) {
            String problem = text.orElseThrow().isBlank() ? "it is empty" : "it is not a TimeNetwork";
            throw new CommandException(ExitCode.FAILED, "%s is damaged (%s); %s".formatted(file, problem, remedy), e);
        }
    }

    public void setApplied(TimeNetwork network) {
        StateFiles.writeText(appliedFile(), TimeNetworkCodec.toYaml(network));
    }

    private Path appliedFile() {
        return path.resolve("applied.yaml");
    }

    public Path desiredFile() {
        return path.resolve(StateLayout.MANIFEST);
    }

    /** Returns the stored status, which is empty before the first reconcile. */
    public TimeNetworkStatus status() {
        return StateFiles.read(statusFile(), TimeNetworkStatus.class)
                .orElseGet(() -> TimeNetworkStatus.builder().build());
    }

    /** Stores the status, without the secrets that it quotes from the spec; only the supervisor may call this. */
    public void setStatus(TimeNetworkStatus status) {
        StateFiles.write(statusFile(), MaskedStatus.of(status, secrets()));
    }

    private SecretMask secrets() {
        try {
            return desired().map(SpecSecrets::of).orElse(SecretMask.BY_FORM);
        } catch (CommandException damaged) {
            // The status must still be written, because it reports that damage.
            return SecretMask.BY_FORM;
        }
    }

    public Path statusFile() {
        return path.resolve("status.json");
    }

    /** The file that the supervisor touches after each reconcile. */
    public Path lastReconcile() {
        return path.resolve("last-look");
    }

    /** Returns when the last reconcile began; empty if that is unknown. */
    public Optional<Instant> lastReconciledAt() {
        return readLeniently(lastReconcile()).flatMap(Timestamps::parse);
    }

    /** Reads a file that is not synced. After a power cut it can end anywhere, or in zeros. */
    private static Optional<String> readLeniently(Path file) {
        try {
            return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\0", ""));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when the supervisor last stored or confirmed the status; empty before the first time. */
    public Optional<Instant> statusUpdatedAt() {
        long millis = Math.max(statusFile().toFile().lastModified(), lastReconcile().toFile().lastModified());
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    /** Whether the folder's file system has run out of space; false if it reports no size. */
    public boolean isDiskFull() {
        return Networks.isDiskFull(path);
    }

    /** Exists while the supervisor postpones its next reconcile. Deleting it starts that reconcile. */
    public Path idleMarker() {
        return path.resolve("idle");
    }

    public Path genesis() {
        return path.resolve(StateLayout.GENESIS);
    }

    /** Addresses and identities of the masternodes, read by each node. */
    public Path peers() {
        return path.resolve("peers.yaml");
    }

    public Path revision(String id) {
        return revisions().resolve(id + ".json");
    }

    /** The folder with one file per revision. */
    public Path revisions() {
        return path.resolve("revisions");
    }

    /** The folder with the logs of the preflight's checks; it exists only while they run. */
    public Path preflight() {
        return path.resolve("preflight");
    }

    public Path supervisorLog() {
        return path.resolve("supervisor.log");
    }

    public Path supervisorProcess() {
        return path.resolve("supervisor.json");
    }

    /** The lock that the supervisor holds while it runs. */
    public Path supervisorLock() {
        return path.resolve("supervisor.lock");
    }

    /** The lock that a command holds while it changes the desired state. */
    public Path commandLock() {
        return path.resolve("command.lock");
    }

    /**
     * Acquires the lock that serializes changes to the network.
     *
     * @throws CommandException if another command does not release it in time
     */
    public StateLock acquireCommandLock() {
        return StateLock.acquire(commandLock(), LOCK_TIMEOUT)
                .orElseThrow(() ->
                        CommandException.failed(
                                "another timenet command is changing network %s; try again when it is done"
                                        .formatted(name())));
    }

    /** The funding key in PEM. */
    public Path fundingKey() {
        return path.resolve("funding.pem");
    }

    /** Holds a token for the JSON-RPC of every node, which outlives their restarts. */
    public Path rpcToken() {
        return path.resolve("rpc.token");
    }

    /** The lock that is held while the funding key's coins are spent. */
    public Path fundingLock() {
        return path.resolve("funding.lock");
    }

    /** Holds the masternodes' registration and deregistration transactions. */
    public Path registrations() {
        return path.resolve("registrations");
    }

    /** Holds the console's address and key. */
    public Path console() {
        return path.resolve("console.json");
    }

    /** Holds the host name or IP that the masternodes advertise; without it they are reachable only locally. */
    public Path advertised() {
        return path.resolve("advertised");
    }

    public Path ports() {
        return path.resolve(StateLayout.PORTS);
    }

    public NodeFolder node(String name) {
        return new NodeFolder(nodesFolder().resolve(name));
    }

    /** Returns the masternodes that have an assignment, sorted by name; the others have only a key. */
    public List<NodeFolder> nodes() {
        return allNodes().stream().filter(node -> node.assignment().isPresent()).toList();
    }

    /** Returns all current and former masternodes, sorted by name. */
    public List<NodeFolder> allNodes() {
        return StateFiles.names(nodesFolder()).stream().map(this::node).toList();
    }

    private Path nodesFolder() {
        return path.resolve(StateLayout.NODES);
    }

    public Path events() {
        return path.resolve("events.log");
    }

    /** Returns the lines of {@link #events()} that begin with their time. */
    public List<String> readEvents() {
        return readLeniently(events())
                .orElse("")
                .lines()
                .filter(line ->
                        line.contains(" ") && Timestamps.parse(line.substring(0, line.indexOf(' '))).isPresent())
                .toList();
    }

    /** Adds one line to the events that {@code timenet} shows; on a full disk, all of it or nothing. */
    public void appendEvent(String line) {
        ByteBuffer left = StandardCharsets.UTF_8.encode(secrets().apply(line) + System.lineSeparator());
        try (FileChannel log = FileChannel.open(events(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            long before = log.size();
            try {
                while (left.hasRemaining()) {
                    log.write(left);
                }
            } catch (IOException e) {
                log.truncate(before);
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.timecoin.bench.wan;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a command in a namespace whose local networks are behind a {@link Wan}. The command has its own state and data
 * directories, because the user's networks cannot be reached from there. Closing the session ends every process in it
 * and deletes those directories.
 */
public final class WanSession implements AutoCloseable {
    /** Names a file for the command: an outage lasts while it exists. */
    public static final String OUTAGE_VARIABLE = "WAN_OUTAGE";

    private static final String ROUND_TRIP_VARIABLE = "WAN_ROUND_TRIP_MS";
    private static final Duration OUTAGE_POLL = Duration.ofMillis(50);

    /** Lets a benchmark clean up. Masternodes would wait longer, for a quorum that no longer matters. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final CliContext context;
    private final WanConditions conditions;
    private final NetworkNamespace namespace = new NetworkNamespace();
    private final Path folder;
    private boolean closed;

    public WanSession(CliContext context, WanConditions conditions) throws IOException {
        this.context = context;
        this.conditions = conditions;
        this.folder = Files.createTempDirectory("timenet-wan-");
    }

    /** The round trip of the session that this process runs in, if it runs in one. */
    public static Optional<Duration> enclosingRoundTrip() {
        return Optional.ofNullable(System.getenv(ROUND_TRIP_VARIABLE))
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)));
    }

    /**
     * The port blocks of the largest network at either end of the range: {@code up} takes the lowest, and benchmarks
     * the highest.
     */
    static List<PortBlock> delayedBlocks() {
        List<PortBlock> all = PortBlock.candidates(Collections.emptySortedSet(), 1).toList();
        int blocks = PortBlock.MAX_SLOTS / PortBlock.SLOTS;
        return Stream.concat(all.stream().limit(blocks), all.reversed().stream().limit(blocks)).toList();
    }

    /**
     * Runs the command on this process's standard streams, prints the packet counts, and returns the command's exit
     * code.
     */
    public int run(List<String> command) throws IOException, InterruptedException {
        Path outage = folder.resolve("outage");
        ProcessBuilder builder = new ProcessBuilder(namespace.inside(command)).inheritIO();
        Map<String, String> environment = builder.environment();
        environment.putAll(context.in(folder).directories().asEnvironment());
        environment.put(OUTAGE_VARIABLE, outage.toString());
        environment.put(ROUND_TRIP_VARIABLE, Long.toString(conditions.roundTrip().toMillis()));
        try (Wan wan = Wan.betweenLocalNodes(namespace, conditions, delayedBlocks())) {
            Process process = builder.start();
            while (!process.waitFor(OUTAGE_POLL)) {
                wan.setOutage(Files.exists(outage));
            }
            context.terminal().printErr("between masternodes: " + wan.counts().summary());
            return process.exitValue();
        }
    }

    /** May be called twice, by a shutdown hook too. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (namespace) {
            namespace.processes().forEach(ProcessHandle::destroy);
            if (!Poller.until(GRACE, () -> namespace.processes().isEmpty())) {
                namespace.processes().forEach(ProcessHandle::destroyForcibly);
            }
        }
        StateFiles.deleteTree(folder);
    }
}

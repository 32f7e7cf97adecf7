package io.timecoin.bench;

import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.NodeVariant;
import io.timecoin.bench.harness.UnsupervisedNodes;
import io.timecoin.bench.metrics.NodeBenchMetrics;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Measures how fast an empty node syncs a long chain from another, each in its own process.
 *
 * @param image the image that both nodes run
 * @param folder the output of {@code ForgeChain}, with the serving node's data
 * @param blocks the length of the chain
 */
record SyncRound(CliContext context, Image image, Path folder, int blocks, Samples samples) {

    /** Allows for 100,000 blocks at 300 a second. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    void run() throws IOException {
        PortBlock ports = PortBlock.anyFree(2);
        try (UnsupervisedNodes nodes = new UnsupervisedNodes(context, folder, ports);
                NodeClient client = new NodeClient(context.clock())) {
            nodes.start(NodeVariant.of(image), ForgeChain.MEMBER, 0, List.of());
            Process fetching = nodes.start(NodeVariant.of(image), ForgeChain.OBSERVER, 1, List.of(0));
            await(() -> height(client, ports) > 0, fetching);
            long first = height(client, ports);
            long start = System.nanoTime();
            await(() -> height(client, ports) >= blocks, fetching);
            double seconds = Samples.secondsSince(start);
            samples.add(NodeBenchMetrics.SYNC, (blocks - first) / seconds);
            await(() -> isSynced(client, ports), fetching);
            ProcessStats.residentMegabytes(fetching.toHandle())
                    .ifPresent(size -> samples.add(NodeBenchMetrics.MEMORY, size));
        } finally {
            StateFiles.deleteTree(folder.resolve(ForgeChain.OBSERVER));
        }
    }

    private static long height(NodeClient client, PortBlock ports) {
        return client.health(ports.rpcUri(1), "") instanceof Health.Answered answer
                ? answer.status().chain().height()
                : 0;
    }

    private static boolean isSynced(NodeClient client, PortBlock ports) {
        return client.health(ports.rpcUri(1), "") instanceof Health.Answered answer && answer.status().synced();
    }

    private static void await(BooleanSupplier condition, Process process) {
        if (!Poller.until(LIMIT, () -> !process.isAlive() || condition.getAsBoolean()) || !process.isAlive()) {
            throw CommandException.failed("benchmark aborted: a node did not fetch its blocks within " + LIMIT);
        }
    }
}

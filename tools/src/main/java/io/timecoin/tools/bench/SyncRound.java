package io.timecoin.tools.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Waiting;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.StateFiles;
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
record SyncRound(Machine machine, Image image, Path folder, int blocks, Samples samples) {

    /** Allows for a tenth of the target rate. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    void run() throws IOException {
        PortBlock ports = PortBlock.anyFree(2);
        try (BareNodes nodes = new BareNodes(machine, image, folder);
                NodeClient client = new NodeClient(machine.clock())) {
            nodes.start("member", ports.p2p(0), ports.rpc(0), List.of());
            Process fetching =
                    nodes.start("observer", ports.p2p(1), ports.rpc(1), List.of(ports.p2p(0)));
            await(() -> height(client, ports) > 0, fetching);
            long first = height(client, ports);
            long start = System.nanoTime();
            await(() -> height(client, ports) >= blocks, fetching);
            double seconds = Samples.secondsSince(start);
            samples.add(NodeMeasures.SYNC, (blocks - first) / seconds);
            await(() -> isSynced(client, ports), fetching);
            ProcessFigures.residentMegabytes(fetching.toHandle())
                    .ifPresent(size -> samples.add(NodeMeasures.MEMORY, size));
        } finally {
            StateFiles.deleteTree(folder.resolve("observer"));
        }
    }

    private static long height(NodeClient client, PortBlock ports) {
        return client.health(ports.rpcUri(1), "") instanceof Health.Answered answer
                ? answer.status().chain().height()
                : 0;
    }

    private static boolean isSynced(NodeClient client, PortBlock ports) {
        return client.health(ports.rpcUri(1), "") instanceof Health.Answered answer
                && answer.status().synced();
    }

    private static void await(BooleanSupplier condition, Process process) {
        if (!Waiting.until(LIMIT, () -> !process.isAlive() || condition.getAsBoolean())
                || !process.isAlive()) {
            throw CommandException.failed(
                    "benchmark aborted: a node did not fetch its blocks within " + LIMIT);
        }
    }
}

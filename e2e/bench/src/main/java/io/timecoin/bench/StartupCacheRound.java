package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.NodeVariant;
import io.timecoin.bench.harness.UnsupervisedNetwork;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.bench.metrics.StartupBenchMetrics;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Measures the CPU time that a restarted node needs until it is ready, with its startup cache and without any. One node
 * of each kind restarts at the same moment, so noise affects them alike. As in a wave, the other nodes keep running: a
 * node is ready only with a quorum, and the faster one must not wait for the slower.
 */
record StartupCacheRound(BenchSandbox sandbox, Samples samples) {
    private static final Duration DEFAULT_BLOCK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final int RESTARTS = 5;
    private static final int CACHED = 0;
    private static final int UNCACHED = 1;

    void run() throws IOException {
        NodeVariant cached = NodeVariant.of(sandbox.image(Benchmark.IMAGE));
        NodeVariant uncached = new NodeVariant("no cache", cached.image(), Map.of("_JAVA_OPTIONS", "-Xshare:off"));
        Path folder = sandbox.folder().resolve("round");
        try (UnsupervisedNetwork network =
                UnsupervisedNetwork.start(
                        sandbox.context(),
                        List.of(cached, uncached, cached, cached),
                        folder,
                        DEFAULT_BLOCK_INTERVAL,
                        RuleSet.FOURTH)) {
            for (int i = 0; i < RESTARTS; i++) {
                network.restart(List.of(CACHED, UNCACHED));
                CompletableFuture<Double> slower =
                        CompletableFuture.supplyAsync(() -> cpuUntilReady(network, UNCACHED));
                double with = cpuUntilReady(network, CACHED);
                double without = slower.join();
                samples.add(StartupBenchMetrics.CPU_WITH_CACHE, with);
                samples.add(StartupBenchMetrics.CPU_WITHOUT_CACHE, without);
                samples.add(StartupBenchMetrics.CACHE_RATIO, with / without);
            }
            // After SIGTERM, they would wait for each other to keep the quorum.
            network.processes().forEach(ProcessHandle::destroyForcibly);
        }
        sandbox.delete(folder);
    }

    /** Waits until a node reports that it is ready, and returns the CPU seconds that it has used by then. */
    private double cpuUntilReady(UnsupervisedNetwork network, int slot) {
        URI node = network.addresses().get(slot);
        try (NodeClient client = new NodeClient(sandbox.context().clock())) {
            BooleanSupplier isReady =
                    () ->
                            client.health(node, "") instanceof Health.Answered answer
                                    && answer.status().readiness().ready();
            if (!Poller.until(READY_TIMEOUT, isReady)) {
                throw CommandException.failed(
                        "benchmark aborted: a restarted masternode was not ready within " + READY_TIMEOUT);
            }
            return Samples.seconds(ProcessStats.cpuTime(network.processes().get(slot)));
        }
    }
}

package io.timecoin.bench;

import static io.timecoin.bench.metrics.MetricTarget.atMost;

import io.timecoin.api.Call;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.load.SignedLoad;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.NodeLogTimings;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.timenet.load.BusyRetry;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.timenet.state.NodeFolder;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Starts a network, fills its mempool, sends payments across the next slot, and stops it. */
record FullBlockRound(BenchSandbox sandbox, Duration interval, Samples samples) {
    private static final BenchMetric MEDIAN = new BenchMetric("finality across a full block, median", "ms");
    private static final BenchMetric P99 = new BenchMetric("finality across a full block, p99", "ms");
    private static final BenchMetric MAXIMUM = new BenchMetric("finality across a full block, maximum", "ms");
    private static final BenchMetric REFUSED = new BenchMetric("payments rejected as BUSY", "", atMost(0));
    private static final BenchMetric DECIDED = new BenchMetric("from the slot to the decision on the last node", "ms");

    private static final int MASTERNODES = 4;

    /** The last rule set without extra blocks, which would empty the mempool every five seconds. */
    private static final RuleSet RULES = RuleSet.FOURTH;

    /** Payments of one input and one output, slightly more than a block holds. */
    private static final int FILL = 17_600;

    /** Covers the measured payments and the batches by which filling overshoots. */
    private static final int SPARE = 400;

    /** A block counts as full if it has less room than this, in bytes. */
    private static final int MAX_UNUSED_BYTES = 10_000;

    private static final int RATE = 20;
    private static final Duration BEFORE_SLOT = Duration.ofSeconds(2);

    /** Includes the indexing of the block, which follows its commit. */
    private static final Duration AFTER_SLOT = Duration.ofSeconds(8);

    /** Time for the network to start, after which a block completes its rollout. */
    private static final Duration FIRST_SLOT_AFTER = Duration.ofSeconds(30);

    /** The coins are normally in the next block. */
    private static final int COIN_SLOTS = 8;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(30);

    void run() throws IOException, InterruptedException, RpcException, WalletException {
        Instant genesis = now().plus(FIRST_SLOT_AFTER).minus(interval.multipliedBy(2)).truncatedTo(ChronoUnit.SECONDS);
        try {
            Path file = Files.writeString(sandbox.folder().resolve("full-block.yaml"), manifest(interval, genesis));
            String ports = "--port-base=" + PortBlock.anyFree(MASTERNODES).base();
            sandbox.seconds("up", file.toString(), ports);
            // Nodes that started without blocks would activate the next rule set at the next slot, others after a day.
            sandbox.seconds("down");
            sandbox.seconds("up", file.toString(), ports);
            LocalFunds funds = sandbox.funds();
            sandbox.progress("signing payments");
            try (SignedLoad load = SignedLoad.sign(funds, FILL + SPARE);
                    RpcClient node = funds.client()) {
                load.connect(funds);
                long height = awaitCoins(node) + 1;
                sandbox.progress("filling the mempool");
                load.saturate(FILL);
                measure(load, genesis.plus(interval.multipliedBy(height)));
                requireFull(call(node, Calls.rawBlock(height)));
            }
        } finally {
            sandbox.down();
        }
    }

    /** Waits for the block that confirms the coins, and returns its height. */
    private long awaitCoins(RpcClient node) throws RpcException, InterruptedException {
        sandbox.progress("waiting for the block with the coins");
        Instant end = now().plus(interval.multipliedBy(COIN_SLOTS));
        while (!call(node, Calls.mempool()).isEmpty()) {
            if (now().isAfter(end)) {
                throw CommandException.failed("benchmark aborted: the coins are in no block");
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return call(node, Calls.blockCount());
    }

    private void measure(SignedLoad load, Instant slot) throws IOException, InterruptedException, RpcException {
        Duration wait = Duration.between(now(), slot.minus(BEFORE_SLOT));
        if (wait.isNegative()) {
            throw CommandException.failed(
                    "benchmark aborted: the mempool was not full before the slot; raise --interval");
        }
        sandbox.progress("waiting for the slot");
        List<NodeFolder> nodes = sandbox.network().nodes();
        List<Path> logs = nodes.stream().map(NodeFolder::log).toList();
        NodeLogTimings before = NodeLogTimings.read(logs);
        Thread.sleep(wait);

        SignedLoad.Answers answers = load.offer(RATE, BEFORE_SLOT.plus(AFTER_SLOT), 1);
        samples.add(MEDIAN, Samples.percentile(answers.finalMillis(), 50));
        samples.add(P99, Samples.percentile(answers.finalMillis(), 99));
        samples.add(MAXIMUM, Samples.percentile(answers.finalMillis(), 100));
        samples.add(REFUSED, answers.busyMillis().size());

        Supplier<List<Double>> commits = () -> NodeLogTimings.read(logs).since(before).commits();
        if (!Poller.until(interval.dividedBy(2), POLL_INTERVAL, () -> commits.get().size() >= MASTERNODES)) {
            throw CommandException.failed(
                    "benchmark aborted: not every node has committed the block within half an interval");
        }
        samples.add(DECIDED, Collections.max(commits.get()));
        PaymentRound.addPeakMemory(nodes, samples);
    }

    private static void requireFull(Block block) {
        long bytes = Bincode.size(block);
        if (bytes < BlockRules.MAX_BLOCK_BYTES - MAX_UNUSED_BYTES) {
            throw CommandException.failed(
                    "benchmark aborted: block %d has %d bytes, and a full one has %d"
                            .formatted(block.height(), bytes, BlockRules.MAX_BLOCK_BYTES));
        }
    }

    static String manifest(Duration interval, Instant genesis) {
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {name: full-block}
        spec:
          image: %s
          chain: {network: Testnet, blockInterval: %ds, genesisTime: "%s", admission: Free, firstRuleSet: %d}
          masternodes: [{name: gold, tier: Gold, replicas: %d}]
          rollout:
            gates: {handshakes: {stableFor: 4s}, interval: 1s}
        """
                .formatted(Benchmark.IMAGE, interval.toSeconds(), genesis, RULES.number(), MASTERNODES);
    }

    private static <T> T call(RpcClient node, Call<T> call) throws RpcException, InterruptedException {
        return BusyRetry.call(BUSY_TIMEOUT, () -> node.call(call));
    }

    private Instant now() {
        return sandbox.context().clock().instant();
    }
}

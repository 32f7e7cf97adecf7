package io.timecoin.bench;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.load.Confirmations;
import io.timecoin.bench.load.SignedLoad;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.NodeScrape;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.bench.wan.WanSession;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.LoadPlan;
import io.timecoin.timenet.load.LoadReport;
import io.timecoin.timenet.load.LoadRun;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.timenet.state.NodeFolder;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Starts a network, runs peak, excessive, steady and burst load against it, then the peak load again, and stops it. */
record PaymentRound(BenchSandbox sandbox, Samples samples, String manifest) {
    private static final Duration GRACE = Duration.ofMinutes(2);

    /** Double spends per thousand spends. */
    private static final int DOUBLE_SPENDS = 10;

    /** Payments sent before measuring, so that the nodes' JIT compilers have warmed up. */
    private static final int WARM_UP = 30_000;

    private static final int SUSTAINED = 30_000;

    /** Payments for {@link #OVERLOAD_TIME}; rejected ones are reused. */
    private static final int OVERLOAD = 25_000;

    private static final Duration OVERLOAD_TIME = Duration.ofSeconds(10);

    /** The share of the warm peak at which finality is timed under load. */
    private static final double LOADED_SHARE = 0.8;

    /** Payments for {@link #LOADED_TIME}. A network that takes more gets a shorter time. */
    private static final int LOADED = 25_000;

    private static final Duration LOADED_TIME = Duration.ofSeconds(10);
    private static final Duration IDLE_TIME = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String MISSED = "time_node_slots_missed_total";
    private static final String FINALIZED = "time_node_transactions_total{fate=\"finalized\"}";
    private static final LoadPlan STEADY = new LoadPlan(100, 20, DOUBLE_SPENDS, GRACE);

    /** Single payments, which wait for no answer. */
    private static final LoadPlan BURST = new LoadPlan(10_000, 1, 0, GRACE, 1);

    /** Runs the round; with {@code rests}, waits a minute at the end and measures memory again. */
    void run(boolean rests) throws IOException, InterruptedException, RpcException, WalletException {
        try {
            sandbox.up(manifest);
            LocalFunds funds = sandbox.funds();
            loadSigned(funds);
            LoadReport steady = load(funds, STEADY);
            samples.add(PaymentBenchMetrics.FINALITY_MEDIAN, steady.medianMillis());
            WanSession.enclosingRoundTrip()
                    .ifPresent(roundTrip ->
                            samples.add(
                                    PaymentBenchMetrics.FINALITY_IN_ROUND_TRIPS,
                                    steady.medianMillis() / (double) roundTrip.toMillis()));
            samples.add(PaymentBenchMetrics.FINALITY_P99, steady.p99Millis());
            samples.add(PaymentBenchMetrics.FINALITY_SPREAD, steady.p99Millis() / steady.medianMillis());
            LoadReport burst = load(funds, BURST);
            samples.add(PaymentBenchMetrics.BURST, (double) burst.finalized());
            samples.add(PaymentBenchMetrics.CONNECTIONS_LOST, burst.connectionsLost());
            addPeakMemory(funds.network().nodes(), samples);
            loadWarm(funds);
            if (rests) {
                Thread.sleep(IDLE_TIME);
                samples.addAll(
                        PaymentBenchMetrics.MEMORY_AFTER_LOAD, NodeScrape.read(funds.nodes()).residentMegabytes());
            }
        } finally {
            sandbox.down();
        }
    }

    /** Adds the peak memory of each node. All of them must be running. */
    static void addPeakMemory(List<NodeFolder> nodes, Samples samples) throws IOException {
        for (NodeFolder node : nodes) {
            ProcessStats.peakMegabytes(node.running().orElseThrow())
                    .ifPresent(peak -> samples.add(PaymentBenchMetrics.MEMORY_PEAK, peak));
        }
    }

    private void loadSigned(LocalFunds funds) throws IOException, InterruptedException, RpcException, WalletException {
        sandbox.progress("signing payments");
        try (SignedLoad load = SignedLoad.sign(funds, WARM_UP + SUSTAINED + OVERLOAD);
                RpcClient node = funds.client()) {
            Confirmations blocks = new Confirmations(node.call(Calls.blockCount()));
            load.connect(funds);
            sandbox.progress("warming up");
            load.saturate(WARM_UP);
            sandbox.progress("measuring peak throughput");
            double capacity = sustain(funds, load);
            sandbox.progress("offering twice the peak load");
            overload(funds, load, 2 * capacity);
            samples.add(PaymentBenchMetrics.LOST, countUnconfirmed(load.accepted(), blocks, node));
        }
    }

    /** By now each node has handled about 90,000 payments, so an optimizing compiler has finished. */
    private void loadWarm(LocalFunds funds) throws IOException, InterruptedException, RpcException, WalletException {
        sandbox.progress("signing payments for the warm nodes");
        try (SignedLoad load = SignedLoad.sign(funds, SUSTAINED + LOADED)) {
            load.connect(funds);
            sandbox.progress("measuring the warm peak, and finality below it");
            double rate = saturate(funds, load).rate();
            samples.add(PaymentBenchMetrics.WARM, rate);
            SignedLoad.Answers answers = load.offer(LOADED_SHARE * rate, LOADED_TIME);
            samples.add(PaymentBenchMetrics.LOADED_FINALITY, Samples.median(answers.finalMillis()));
            percent(PaymentBenchMetrics.LOADED_REFUSED, answers.refusedShare());
        }
    }

    /**
     * A stretch of peak load.
     *
     * @param rate final payments a second, by the nodes' own counters
     * @param generator the CPU time of this process
     */
    private record Peak(double rate, Duration generator, NodeScrape before, NodeScrape after) {}

    private static Peak saturate(LocalFunds funds, SignedLoad load) throws IOException, InterruptedException {
        NodeScrape before = NodeScrape.read(funds.nodes());
        Duration ownBefore = ProcessStats.cpuTime(ProcessHandle.current());
        long start = System.nanoTime();
        load.saturate(SUSTAINED);
        double seconds = Samples.secondsSince(start);
        Duration own = ProcessStats.cpuTime(ProcessHandle.current()).minus(ownBefore);
        NodeScrape after = NodeScrape.read(funds.nodes());
        // Excludes the time spent reading metrics, during which no payments are sent.
        double rate = after.growthSince(before, FINALIZED) / after.nodes().size() / seconds;
        return new Peak(rate, own, before, after);
    }

    private double sustain(LocalFunds funds, SignedLoad load) throws IOException, InterruptedException {
        Peak peak = saturate(funds, load);
        NodeScrape before = peak.before();
        NodeScrape after = peak.after();
        samples.add(PaymentBenchMetrics.SUSTAINED, peak.rate());
        double checks = after.rateSince(before, "time_node_signature_check_seconds_sum");
        double steps = after.rateSince(before, "time_node_step_seconds_sum");
        percent(PaymentBenchMetrics.CHECKS, checks);
        percent(PaymentBenchMetrics.CORE, Math.max(0, steps - checks));
        percent(PaymentBenchMetrics.DISK, after.rateSince(before, "time_node_store_write_seconds_sum"));
        percent(PaymentBenchMetrics.PARSING, after.rateSince(before, "time_node_parsing_seconds_total"));
        percent(PaymentBenchMetrics.CPU, after.rateSince(before, "time_node_cpu_seconds_total"));
        percent(PaymentBenchMetrics.GENERATOR, (double) peak.generator().toNanos() / (after.nanos() - before.nanos()));
        samples.add(PaymentBenchMetrics.MISSED_SLOTS, after.growthSince(before, MISSED));
        samples.addAll(PaymentBenchMetrics.MEMORY, after.residentMegabytes());
        return peak.rate();
    }

    private void overload(LocalFunds funds, SignedLoad load, double rate)
            throws IOException, InterruptedException, RpcException {
        NodeScrape before = NodeScrape.read(funds.nodes());
        SignedLoad.Answers answers = load.offer(rate, OVERLOAD_TIME);
        percent(PaymentBenchMetrics.OVERLOAD_REFUSED, answers.refusedShare());
        samples.add(PaymentBenchMetrics.OVERLOAD_FINAL, Samples.percentile(answers.finalMillis(), 99));
        samples.add(PaymentBenchMetrics.OVERLOAD_BUSY, Samples.percentile(answers.busyMillis(), 99));
        samples.add(
                PaymentBenchMetrics.OVERLOAD_MISSED_SLOTS, NodeScrape.read(funds.nodes()).growthSince(before, MISSED));
    }

    /** Returns how many of the payments are still not in a block after the grace period. */
    private static int countUnconfirmed(Set<Hash> payments, Confirmations blocks, RpcClient node)
            throws RpcException, InterruptedException {
        long end = System.nanoTime() + GRACE.toNanos();
        blocks.scanNewBlocks(node);
        while (blocks.missing(payments) > 0 && System.nanoTime() - end < 0) {
            Thread.sleep(POLL_INTERVAL);
            blocks.scanNewBlocks(node);
        }
        return blocks.missing(payments);
    }

    private void percent(BenchMetric measure, double share) {
        samples.add(measure, 100 * share);
    }

    private LoadReport load(LocalFunds funds, LoadPlan plan)
            throws InterruptedException, RpcException, WalletException {
        try (LoadRun run = new LoadRun(plan, funds, sandbox.context().terminal())) {
            LoadReport report = run.run();
            samples.add(PaymentBenchMetrics.LOST, report.lost());
            samples.add(PaymentBenchMetrics.DOUBLE_SPENT, report.doubleSpent());
            return report;
        }
    }
}

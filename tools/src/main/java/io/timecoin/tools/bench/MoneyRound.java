package io.timecoin.tools.bench;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.Confirmations;
import io.timecoin.timenet.load.LoadPlan;
import io.timecoin.timenet.load.LoadReport;
import io.timecoin.timenet.load.LoadRun;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Starts a network, runs peak, steady, excessive and burst load against it, and stops it. */
record MoneyRound(SeparateMachine apart, Samples samples) {
    private static final Duration GRACE = Duration.ofMinutes(2);

    /** Double spends per thousand spends. */
    private static final int DOUBLE_SPENDS = 10;

    /** Payments sent before measuring, so that the nodes' JIT compilers have warmed up. */
    private static final int WARM_UP = 30_000;

    private static final int SUSTAINED = 30_000;

    /** Payments for {@link #OVERLOAD_TIME}; rejected ones are reused. */
    private static final int OVERLOAD = 25_000;

    private static final Duration OVERLOAD_TIME = Duration.ofSeconds(10);
    private static final Duration REST = Duration.ofMinutes(1);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final String MISSED = "time_node_slots_missed_total";
    private static final String FINALIZED = "time_node_transactions_total{fate=\"finalized\"}";
    private static final LoadPlan STEADY = new LoadPlan(100, 20, DOUBLE_SPENDS, GRACE);
    private static final LoadPlan BURST = new LoadPlan(10_000, 1, 0, GRACE);

    /** Runs the round; with {@code rests}, waits a minute at the end and measures memory again. */
    void run(boolean rests)
            throws IOException, InterruptedException, RpcException, WalletException {
        try {
            apart.up();
            NetworkFolder network = apart.machine().networks().existing(Optional.empty());
            LocalFunds funds = new LocalFunds(apart.machine(), network);
            loadSigned(funds);
            LoadReport steady = load(funds, STEADY);
            samples.add(MoneyMeasures.FINALITY_MEDIAN, steady.medianMillis());
            samples.add(MoneyMeasures.FINALITY_LATE, steady.p99Millis());
            samples.add(MoneyMeasures.FINALITY_SPREAD, steady.p99Millis() / steady.medianMillis());
            LoadReport burst = load(funds, BURST);
            samples.add(MoneyMeasures.BURST, (double) burst.finalized());
            samples.add(MoneyMeasures.CUT, burst.connectionsLost());
            addPeakMemory(network);
            if (rests) {
                Thread.sleep(REST);
                samples.addAll(
                        MoneyMeasures.MEMORY_AFTER_LOAD,
                        NodeFigures.read(funds.nodes()).residentMegabytes());
            }
        } finally {
            apart.down();
        }
    }

    private void addPeakMemory(NetworkFolder network) throws IOException {
        for (NodeFolder node : network.nodes()) {
            ProcessFigures.peakMegabytes(node.running().orElseThrow())
                    .ifPresent(peak -> samples.add(MoneyMeasures.MEMORY_PEAK, peak));
        }
    }

    private void loadSigned(LocalFunds funds)
            throws IOException, InterruptedException, RpcException, WalletException {
        apart.machine().terminal().say("signing payments");
        try (SignedLoad load =
                        new SignedLoad(SignedPayments.make(funds, WARM_UP + SUSTAINED + OVERLOAD));
                RpcClient node = new RpcClient(funds.access().getFirst().get())) {
            Confirmations blocks = new Confirmations(node.call(Calls.blockCount()));
            load.connect(funds);
            apart.machine().terminal().say("warming up");
            load.saturate(WARM_UP);
            apart.machine().terminal().say("measuring peak throughput");
            double capacity = sustain(funds, load);
            apart.machine().terminal().say("offering twice the peak load");
            overload(funds, load, 2 * capacity);
            samples.add(MoneyMeasures.LOST, inNoBlock(load.accepted(), blocks, node));
        }
    }

    private double sustain(LocalFunds funds, SignedLoad load)
            throws IOException, InterruptedException {
        NodeFigures before = NodeFigures.read(funds.nodes());
        Duration ownBefore = ProcessFigures.processorTime(ProcessHandle.current());
        long start = System.nanoTime();
        load.saturate(SUSTAINED);
        double seconds = Samples.secondsSince(start);
        Duration own = ProcessFigures.processorTime(ProcessHandle.current()).minus(ownBefore);
        NodeFigures after = NodeFigures.read(funds.nodes());
        // Excludes the time spent reading metrics, during which no payments are sent.
        double rate = after.growthSince(before, FINALIZED) / after.nodes().size() / seconds;
        samples.add(MoneyMeasures.SUSTAINED, rate);
        double checks = after.rateSince(before, "time_node_signature_check_seconds_sum");
        double steps = after.rateSince(before, "time_node_step_seconds_sum");
        percent(MoneyMeasures.CHECKS, checks);
        percent(MoneyMeasures.CORE, Math.max(0, steps - checks));
        percent(MoneyMeasures.DISK, after.rateSince(before, "time_node_store_write_seconds_sum"));
        percent(MoneyMeasures.PARSING, after.rateSince(before, "time_node_parsing_seconds_total"));
        percent(MoneyMeasures.PROCESSOR, after.rateSince(before, "time_node_cpu_seconds_total"));
        percent(MoneyMeasures.GENERATOR, (double) own.toNanos() / (after.nanos() - before.nanos()));
        samples.add(MoneyMeasures.MISSED_SLOTS, after.growthSince(before, MISSED));
        samples.addAll(MoneyMeasures.MEMORY, after.residentMegabytes());
        return rate;
    }

    private void overload(LocalFunds funds, SignedLoad load, double rate)
            throws IOException, InterruptedException, RpcException {
        NodeFigures before = NodeFigures.read(funds.nodes());
        SignedLoad.Overload answers = load.offer(rate, OVERLOAD_TIME);
        int refused = answers.busyMillis().size();
        percent(
                MoneyMeasures.OVERLOAD_REFUSED,
                (double) refused / (refused + answers.finalMillis().size()));
        samples.add(MoneyMeasures.OVERLOAD_FINAL, Samples.percentile(answers.finalMillis(), 99));
        samples.add(MoneyMeasures.OVERLOAD_BUSY, Samples.percentile(answers.busyMillis(), 99));
        samples.add(
                MoneyMeasures.OVERLOAD_MISSED_SLOTS,
                NodeFigures.read(funds.nodes()).growthSince(before, MISSED));
    }

    /** Returns how many of the payments are still not in a block after the grace period. */
    private static int inNoBlock(Set<Hash> payments, Confirmations blocks, RpcClient node)
            throws RpcException, InterruptedException {
        long end = System.nanoTime() + GRACE.toNanos();
        blocks.readOn(node);
        while (blocks.missing(payments) > 0 && System.nanoTime() - end < 0) {
            Thread.sleep(LOOK_EVERY);
            blocks.readOn(node);
        }
        return blocks.missing(payments);
    }

    private void percent(Measure measure, double share) {
        samples.add(measure, 100 * share);
    }

    private LoadReport load(LocalFunds funds, LoadPlan plan)
            throws InterruptedException, RpcException, WalletException {
        try (LoadRun run = new LoadRun(plan, funds, apart.machine().terminal())) {
            LoadReport report = run.run();
            samples.add(MoneyMeasures.LOST, report.lost());
            samples.add(MoneyMeasures.DOUBLE_SPENT, report.doubleSpent());
            return report;
        }
    }
}

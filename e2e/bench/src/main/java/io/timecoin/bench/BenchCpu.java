package io.timecoin.bench;

import io.timecoin.api.RpcException;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.NodeVariant;
import io.timecoin.bench.harness.UnsupervisedNetwork;
import io.timecoin.bench.load.SignedLoad;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.image.Image;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the CPU time of a payment. The variants run side by side in one network, so noise affects them alike. */
@Command(
        name = "cpu",
        description =
                "Measures the CPU time of a start and of a payment, and idle memory, on nodes with different code or settings, side by side in one network. A round takes about three minutes.")
final class BenchCpu extends Benchmark {
    /** The payments of one window. The second is the one that {@link PaymentRound} times. */
    private static final int PAYMENTS = 30_000;

    /** By the last window, the C2 compiler has finished. */
    private static final int WINDOWS = 4;

    /** Lone payments a second: each costs all its own messages and synced writes. */
    private static final int STEADY_RATE = 100;

    private static final int STEADY_SECONDS = 15;

    /** The JVM returns free native memory once in this period. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RULES_TIMEOUT = Duration.ofMinutes(2);
    private static final double NANOS_PER_MICRO = 1e3;

    @Mixin private final RoundsOption rounds = new RoundsOption();

    @Option(
            names = "--baseline",
            paramLabel = "CHECKOUT",
            description = "Another built checkout, to which the ratios refer. Default: this one.")
    private Optional<Path> baseline = Optional.empty();

    @Option(
            names = "--java-options",
            paramLabel = "FLAGS",
            description = "Add a node of this checkout with these JVM flags. Repeatable.")
    private List<String> javaOptions = new ArrayList<>();

    BenchCpu(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws Exception {
        int count = rounds.count();
        List<NodeVariant> variants = variants(sandbox);
        NodeVariant reference = variants.getFirst();
        for (int i = 1; i <= count; i++) {
            announce(i, count);
            Path folder = sandbox.folder().resolve("round");
            try (UnsupervisedNetwork network =
                    UnsupervisedNetwork.start(sandbox.context(), variants, folder, BLOCK_INTERVAL, RuleSet.FOURTH)) {
                measure(network, variants, reference);
            }
            sandbox.delete(folder);
            // The first node also creates the coins, which warms it up.
            Collections.rotate(variants, 1);
        }
    }

    private List<NodeVariant> variants(BenchSandbox sandbox) throws IOException {
        Image image = sandbox.image(IMAGE);
        List<NodeVariant> variants = new ArrayList<>();
        baseline.ifPresent(checkout -> variants.add(new NodeVariant("baseline", sandbox.imageOf(checkout), Map.of())));
        variants.add(NodeVariant.of(image));
        variants.add(new NodeVariant("busy", image, sandbox.busySettings()));
        javaOptions.forEach(flags -> variants.add(new NodeVariant(flags, image, Map.of("_JAVA_OPTIONS", flags))));
        for (int i = 0; variants.size() < UnsupervisedNetwork.MASTERNODES; i++) {
            variants.add(variants.get(i));
        }
        return variants;
    }

    private void measure(UnsupervisedNetwork network, List<NodeVariant> variants, NodeVariant reference)
            throws IOException, InterruptedException, RpcException, WalletException {
        List<Duration> started = ProcessStats.cpuTimes(network.processes());
        add(variants, reference, "CPU until all are connected", "s", started.stream().map(Samples::seconds).toList());
        finalizeVersions(network);
        add(variants, reference, "idle CPU", "%", ProcessStats.cpuPercent(network.processes(), IDLE_TIME));
        List<Double> idle = new ArrayList<>();
        for (ProcessHandle node : network.processes()) {
            ProcessStats.residentMegabytes(node).ifPresent(idle::add);
        }
        if (idle.size() == variants.size()) {
            add(variants, reference, "idle resident memory", "MB", idle);
        }
        // Batches in flight exceed each goal.
        try (SignedLoad load =
                SignedLoad.sign(network.funds(), WINDOWS * PAYMENTS + STEADY_RATE * STEADY_SECONDS + 2_000)) {
            load.connect(network.funds());
            for (int sent = 0; sent < WINDOWS * PAYMENTS; sent += PAYMENTS) {
                List<Double> micros = microsPerPayment(network, load, () -> load.saturateEvenly(PAYMENTS));
                add(variants, reference, "CPU for a payment after " + sent, "µs", micros);
            }
            List<Double> micros =
                    microsPerPayment(
                            network, load, () -> load.offer(STEADY_RATE, Duration.ofSeconds(STEADY_SECONDS), 1));
            add(variants, reference, "CPU for a payment at 100 a second", "µs", micros);
        }
        for (int i = 0; i < variants.size(); i++) {
            BenchMetric memory = metric(variants.get(i), "peak resident memory", "MB");
            ProcessStats.peakMegabytes(network.processes().get(i)).ifPresent(peak -> samples.add(memory, peak));
        }
    }

    /** As a supervisor would. Until then, nodes write an older store format. */
    private void finalizeVersions(UnsupervisedNetwork network) {
        try (NodeClient client = new NodeClient(context.clock())) {
            network.funds().access().forEach(node -> client.finalizeUpgrade(node.get()));
            // A baseline may know fewer rule sets, and then no later one activates.
            BooleanSupplier hasNewestRules =
                    () ->
                            network.addresses().stream()
                                    .anyMatch(node ->
                                            client.health(node, "") instanceof Health.Answered answer
                                                    && answer.status().rules().inForce()
                                                            == answer.status().rules().known());
            if (!Poller.until(RULES_TIMEOUT, Duration.ofSeconds(1), hasNewestRules)) {
                throw CommandException.failed("benchmark aborted: the newest rule set did not activate");
            }
        }
    }

    private interface Sending {
        void run() throws InterruptedException, RpcException;
    }

    private static List<Double> microsPerPayment(UnsupervisedNetwork network, SignedLoad load, Sending sending)
            throws InterruptedException, RpcException {
        int accepted = load.accepted().size();
        List<Duration> before = ProcessStats.cpuTimes(network.processes());
        sending.run();
        List<Duration> after = ProcessStats.cpuTimes(network.processes());
        int payments = load.accepted().size() - accepted;
        return IntStream.range(0, after.size())
                .mapToObj(i -> after.get(i).minus(before.get(i)).toNanos() / NANOS_PER_MICRO / payments)
                .toList();
    }

    /** Adds each node's figure, and its ratio to the mean of the nodes of the reference. */
    private void add(
            List<NodeVariant> variants, NodeVariant reference, String title, String unit, List<Double> figures) {

        double base =
                IntStream.range(0, variants.size())
                        .filter(i -> variants.get(i).equals(reference))
                        .mapToDouble(figures::get)
                        .average()
                        .orElseThrow();
        for (int i = 0; i < variants.size(); i++) {
            samples.add(metric(variants.get(i), title, unit), figures.get(i));
            if (!variants.get(i).equals(reference)) {
                samples.add(
                        metric(variants.get(i), title + " / " + reference.title(), BenchMetric.TIMES),
                        figures.get(i) / base);
            }
        }
    }

    private static BenchMetric metric(NodeVariant variant, String title, String unit) {
        return new BenchMetric(variant.title() + ": " + title, unit);
    }
}

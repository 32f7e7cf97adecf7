package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.image.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks a network's payment throughput and latency. */
@Command(
        name = "money",
        description =
                "Measures the default local network under peak, excessive, steady and burst load, then "
                        + "with a large UTXO set, and prints medians. A round takes about four minutes.")
final class BenchMoney extends Benchmark {

    @Option(names = "--rounds", description = "Number of runs of each load; 0 skips them. Default: ${DEFAULT-VALUE}.")
    private int rounds = 5;

    @Option(
            names = "--coins",
            description =
                    "UTXO count for the memory measurement in each round; 0 skips it. Default: " + "${DEFAULT-VALUE}.")
    private int coins = 1_000_000;

    @Option(
            names = "--beside",
            paramLabel = "PROGRAM",
            description =
                    "Run this program after each round, which measures another network on this"
                            + " machine, and print ratios. Its last line is JSON with"
                            + " committedPerSecond and latencyMillis.median, and optionally"
                            + " loadedLatencyMillis.median, at 80 %% of its peak, and the list peakMegabytes.")
    private Optional<Path> beside = Optional.empty();

    @Option(
            names = "--baseline",
            paramLabel = "CHECKOUT",
            description =
                    "Measure the network of another built checkout too, before or after each round in turn, and print the ratio.")
    private Optional<Path> baseline = Optional.empty();

    @Option(names = "--busy", description = "Use the settings for busy nodes, from " + BenchSandbox.BUSY + ".")
    private boolean busy;

    @Option(
            names = "--rotate",
            description =
                    "Measure the defaults, the busy settings, the program of --beside and the defaults of"
                            + " --baseline, if given, in each round, in rotating order. Needs at least "
                            + RotatingComparison.MIN_ROUNDS
                            + " rounds.")
    private boolean rotate;

    BenchMoney(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws Exception {
        if (rounds < 0 || coins < 0 || rounds + coins == 0) {
            throw CommandException.badInput("--rounds and --coins must be 0 or more, and one of them more than 0");
        }
        if (beside.isPresent() && rounds == 0) {
            throw CommandException.badInput("--beside needs rounds: --rounds must be 1 or more");
        }
        if (rotate && (busy || beside.isEmpty() || rounds < RotatingComparison.MIN_ROUNDS)) {
            throw CommandException.badInput(
                    "--rotate needs --beside and at least %d rounds, and replaces --busy"
                            .formatted(RotatingComparison.MIN_ROUNDS));
        }

        if (baseline.isPresent() && rounds == 0) {
            throw CommandException.badInput("--baseline needs rounds: --rounds must be 1 or more");
        }
        if (baseline.filter(checkout -> !Files.isExecutable(checkout.resolve("timenet"))).isPresent()) {
            throw CommandException.badInput("--baseline: %s is no checkout of this project".formatted(baseline.get()));
        }
        Optional<ComparisonRound> peer = beside.map(program -> new ComparisonRound(program, samples));
        Optional<RotatingComparison.Payments> other =
                baseline.map(checkout ->
                        (manifest, into) -> new PaymentRound(sandbox.ofCheckout(checkout), into, manifest).run(false));
        Image image = sandbox.image(IMAGE);
        for (int i = 1; i <= rounds; i++) {
            announce(i, rounds);
            boolean isLast = i == rounds;
            RotatingComparison.Payments payments =
                    (manifest, into) -> new PaymentRound(sandbox, into, manifest).run(isLast);
            if (rotate) {
                new RotatingComparison(payments, beside.orElseThrow(), other, samples).run(i);
            } else {
                measureWithBaseline(payments, other, i % 2 == 0);
                if (peer.isPresent()) {
                    peer.get().run();
                }
            }
        }
        for (int i = 0; coins > 0 && i < Math.max(1, rounds); i++) {
            context.terminal().printErr("creating " + coins + " coins");
            new LargeUtxoSetRound(sandbox, image, samples).run(coins);
        }
    }

    /** This checkout's load generator measures both networks. */
    private void measureWithBaseline(
            RotatingComparison.Payments own, Optional<RotatingComparison.Payments> other, boolean isOtherFirst)
            throws Exception {
        String manifest = busy ? BenchSandbox.BUSY : BenchSandbox.DEFAULT;
        if (other.isEmpty()) {
            own.measure(manifest, samples);
            return;
        }
        Samples ofOther = new Samples();
        if (isOtherFirst) {
            other.get().measure(manifest, ofOther);
            own.measure(manifest, samples);
        } else {
            own.measure(manifest, samples);
            other.get().measure(manifest, ofOther);
        }
        new CheckoutComparison(ofOther).addTo(samples);
    }
}

package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.bench.metrics.MetricTarget;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.wallet.Wallet;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks how wallet commands scale with the wallet's size. */
@Command(
        name = "wallet",
        description =
                "Pays a wallet a year of rewards, each in a transaction of its own, and measures time and"
                        + " memory of balance, CSV history, restore and sweep, at a tenth of the size and at"
                        + " the full size. About five minutes.")
final class BenchWallet extends Benchmark {
    private static final int FRACTION = 10;

    @Option(names = "--coins", description = "Coins at the full size. Default: ${DEFAULT-VALUE}.")
    private int coins = 52_560;

    @Option(names = "--addresses", description = "Addresses at the full size. Default: ${DEFAULT-VALUE}.")
    private int addresses = 10_000;

    BenchWallet(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws Exception {
        if (addresses < FRACTION || addresses > Math.min(coins, Wallet.MAX_ADDRESSES)) {
            throw CommandException.badInput(
                    "--addresses must be from %d to %d, and no more than --coins"
                            .formatted(FRACTION, Wallet.MAX_ADDRESSES));
        }
        try {
            sandbox.up();
            Map<String, Cost> small = new WalletRound(sandbox, coins / FRACTION, addresses / FRACTION).run();
            Map<String, Cost> full = new WalletRound(sandbox, coins, addresses).run();
            small.forEach((command, cost) -> add(command, cost, Objects.requireNonNull(full.get(command))));
        } finally {
            sandbox.down();
        }
    }

    private void add(String command, Cost small, Cost full) {
        add(command + ", time", "s", small.seconds(), full.seconds());
        if (small.megabytes() > 0) {
            add(command + ", peak memory", "MB", small.megabytes(), full.megabytes());
        }
    }

    private void add(String title, String unit, double small, double full) {
        samples.add(metric(title, unit, coins / FRACTION), small);
        samples.add(metric(title, unit, coins), full);
        samples.add(
                new BenchMetric(title + ", growth", BenchMetric.TIMES, MetricTarget.atMost(FRACTION)), full / small);
    }

    private static BenchMetric metric(String title, String unit, int coins) {
        return new BenchMetric("%s, %d coins".formatted(title, coins), unit);
    }
}

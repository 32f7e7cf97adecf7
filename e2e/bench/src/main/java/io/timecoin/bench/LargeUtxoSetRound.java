package io.timecoin.bench;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.metrics.NodeScrape;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.node.settings.Setting;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.load.CoinSupply;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.timenet.state.NodeFolder;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a network, creates a large UTXO set, and measures node memory and snapshot times. */
record LargeUtxoSetRound(BenchSandbox sandbox, Image image, Samples samples) {
    private static final int OWNERS = 1_000;

    /** Value of each coin in units of 10^-8 TIME; a test network's treasury can fund millions of them. */
    private static final long VALUE = 100_000;

    void run(int coins) throws IOException, InterruptedException, RpcException, WalletException {
        try {
            sandbox.up();
            LocalFunds funds = sandbox.funds();
            try (Funds.Hold _ = funds.lock();
                    RpcClient node = funds.client()) {
                new CoinSupply(GenesisFunds.of(funds.key(), node), VALUE).create(coins, OWNERS);
            }
            samples.addAll(PaymentBenchMetrics.MEMORY_WITH_COINS, NodeScrape.read(funds.nodes()).residentMegabytes());
            snapshot(funds.network().node("gold-0"));
            samples.addAll(PaymentBenchMetrics.MEMORY_WHEN_IDLE, NodeScrape.read(funds.nodes()).residentMegabytes());
        } finally {
            sandbox.down();
        }
    }

    /** Exports a snapshot from a running node, verifies it, and imports it into a new data directory. */
    private void snapshot(NodeFolder node) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(sandbox.folder(), "snapshot-");
        String file = folder.resolve("snapshot").toString();
        double export = seconds(node, "export", file);
        double verify = seconds(node, "verify", file);
        double restore = seconds(node, "import", file, "--set", Setting.DATA_DIR.key() + "=" + folder.resolve("data"));
        samples.add(PaymentBenchMetrics.SNAPSHOT_EXPORT, export);
        samples.add(PaymentBenchMetrics.SNAPSHOT_VERIFY, verify);
        samples.add(PaymentBenchMetrics.SNAPSHOT_IMPORT, restore);
        samples.add(PaymentBenchMetrics.SNAPSHOT, export + verify + restore);
        sandbox.delete(folder);
    }

    private double seconds(NodeFolder node, String... command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("snapshot"));
        arguments.addAll(List.of(command));
        arguments.addAll(List.of("--config", node.configuration().toString()));
        long start = System.nanoTime();
        Subprocess.run(image.command(sandbox.context().java(), arguments));
        return Samples.secondsSince(start);
    }
}

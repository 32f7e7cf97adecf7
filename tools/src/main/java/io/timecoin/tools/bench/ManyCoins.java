package io.timecoin.tools.bench;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.node.settings.Setting;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.load.CoinSupply;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts a network, creates a large UTXO set, and measures node memory and snapshot times. */
record ManyCoins(SeparateMachine apart, Image image, Samples samples) {
    private static final int OWNERS = 1_000;

    /** Value of each coin in units of 10^-8 TIME; a test network's treasury can fund millions of them. */
    private static final long VALUE = 100_000;

    void run(int coins) throws IOException, InterruptedException, RpcException, WalletException {
        try {
            apart.up();
            LocalFunds funds =
                    new LocalFunds(
                            apart.machine(), apart.machine().networks().existing(Optional.empty()));
            try (Funds.Hold _ = funds.lock();
                    RpcClient node = new RpcClient(funds.access().getFirst().get())) {
                new CoinSupply(GenesisFunds.of(funds.key(), node), VALUE).make(coins, OWNERS);
            }
            samples.addAll(
                    MoneyMeasures.MEMORY_WITH_COINS,
                    NodeFigures.read(funds.nodes()).residentMegabytes());
            snapshot(funds.network().node("gold-0"));
            samples.addAll(
                    MoneyMeasures.MEMORY_AT_REST,
                    NodeFigures.read(funds.nodes()).residentMegabytes());
        } finally {
            apart.down();
        }
    }

    /** Exports a snapshot from a running node, verifies it, and imports it into a new data directory. */
    private void snapshot(NodeFolder node) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(apart.folder(), "snapshot-");
        String file = folder.resolve("snapshot").toString();
        double export = seconds(node, "export", file);
        double verify = seconds(node, "verify", file);
        double restore =
                seconds(
                        node,
                        "import",
                        file,
                        "--set",
                        Setting.DATA_DIR.key() + "=" + folder.resolve("data"));
        samples.add(MoneyMeasures.SNAPSHOT_EXPORT, export);
        samples.add(MoneyMeasures.SNAPSHOT_VERIFY, verify);
        samples.add(MoneyMeasures.SNAPSHOT_IMPORT, restore);
        samples.add(MoneyMeasures.SNAPSHOT, export + verify + restore);
        StateFiles.deleteTree(folder);
    }

    private double seconds(NodeFolder node, String... command)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("snapshot"));
        arguments.addAll(List.of(command));
        arguments.addAll(List.of("--config", node.configuration().toString()));
        long start = System.nanoTime();
        ChildProgram.run(image.command(apart.machine().java(), arguments));
        return Samples.secondsSince(start);
    }
}

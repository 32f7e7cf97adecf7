package io.timecoin.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.BusyRetry;
import io.timecoin.timenet.load.CoinSupply;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.load.LoadCoin;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.Wallet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Funds a new wallet on a running network, times its commands as a user runs them, and checks their output. */
record WalletRound(BenchSandbox sandbox, int coins, int addresses) {
    /** The value of each reward in units of 10^-8 TIME; its source coin also covers the fee. */
    private static final long REWARD = 1_000_000;

    private static final long SOURCE = REWARD + Fees.MINIMUM;

    /** Rewards funded by one treasury transaction. */
    private static final int BATCH = 2_000;

    private static final int SENDERS = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final String PASSPHRASE = "only for a benchmark";
    private static final JsonMapper JSON = new JsonMapper();

    /** The cost of each command, by its name. */
    Map<String, Cost> run() throws Exception {
        LocalFunds funds = sandbox.funds();
        Mnemonic phrase = Mnemonic.generate();
        Address treasury;
        try (Funds.Hold _ = funds.lock();
                RpcClient node = funds.client()) {
            GenesisFunds source = GenesisFunds.of(funds.key(), node);
            NetworkType network = source.genesis().type();
            treasury = funds.key().address(network);
            reward(source, Wallet.create(network, source.genesis().hash(), phrase).addresses(0, addresses));
        }
        Path input = Files.writeString(file("input"), phrase.words());
        Map<String, Cost> costs = new LinkedHashMap<>();
        costs.put("restore", measure(input, "wallet", "restore"));
        costs.put("balance", measure(input, "wallet", "balance", "-o", "json"));
        require("coins in the balance", coinsInBalance(), coins);
        costs.put("CSV history", measure(input, "wallet", "history", "-o", "csv"));
        require("rows of the history", Files.readAllLines(file("output")).size() - 1, coins);
        costs.put("sweep", measure(input, "send", treasury.toString(), "all", "--timeout", "" + TIMEOUT.toSeconds()));
        measure(input, "wallet", "balance", "-o", "json");
        require("coins after the sweep", coinsInBalance(), 0);
        return costs;
    }

    private void reward(GenesisFunds treasury, List<Address> owners) throws Exception {
        RpcClient node = treasury.node();
        Hash chain = treasury.genesis().hash();
        try (ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
            for (int paid = 0; paid < coins; paid += BATCH) {
                sandbox.progress("paying rewards: " + paid + " of " + coins);
                List<LoadCoin> sources = new CoinSupply(treasury, SOURCE).create(Math.min(BATCH, coins - paid), 1);
                awaitBlock(node, sources.getFirst().outpoint().txid());
                List<Future<Hash>> sent = new ArrayList<>();
                for (LoadCoin source : sources) {
                    Address owner = owners.get((paid + sent.size()) % owners.size());
                    sent.add(senders.submit(() -> submit(node, source.payTo(owner, chain))));
                }
                for (Future<Hash> one : sent) {
                    one.get();
                }
                awaitBlock(node, sent.getLast().get());
            }
        }
    }

    private static Hash submit(RpcClient node, Transaction transaction) throws RpcException, InterruptedException {
        return BusyRetry.call(TIMEOUT, () -> node.call(Calls.send(transaction)));
    }

    private static void awaitBlock(RpcClient node, Hash txid) throws RpcException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (node.call(Calls.mempool()).contains(txid)) {
            if (System.nanoTime() - deadline >= 0) {
                throw CommandException.failed(
                        "benchmark aborted: " + txid + " is not in a block after " + TIMEOUT.toSeconds() + " s");
            }
            Thread.sleep(POLL);
        }
    }

    private Cost measure(Path input, String... arguments) throws IOException, InterruptedException {
        String name = "time-cli " + String.join(" ", arguments);
        sandbox.progress(name);
        ProcessBuilder command =
                sandbox.command("time-cli", arguments)
                        .redirectInput(input.toFile())
                        .redirectOutput(file("output").toFile());
        command.environment().put("TIME_WALLET", file("wallet").toString());
        command.environment().put("TIME_WALLET_PASSPHRASE", PASSPHRASE);
        return Cost.ofCommand(name, command);
    }

    /** Reads the output of the last {@code wallet balance}. */
    private int coinsInBalance() throws IOException {
        return JSON.readTree(file("output").toFile()).path("coins").asInt();
    }

    private Path file(String name) {
        return sandbox.folder().resolve(name + "-" + coins);
    }

    private static void require(String what, int found, int expected) {
        if (found != expected) {
            throw CommandException.failed("benchmark aborted: %d %s, expected %d".formatted(found, what, expected));
        }
    }
}

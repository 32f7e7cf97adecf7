package io.timecoin.bench.age;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.ForgedPace;
import io.timecoin.bench.harness.UnsupervisedNodes;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.console.Console;
import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.status.NodeStatus;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Measures calls, wallet commands and the explorer's pages while the voters continue the chain. Each cost includes the
 * CPU time of the node that answers.
 */
record ClientCosts(AgedChain chain, Process node, NodeAccess access, Path cookie) {
    /** Attempts of a measurement that can be repeated, of which the median counts. */
    private static final int ATTEMPTS = 3;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** A chain whose newest block is younger than this many slots has caught up with the clock. */
    private static final int CAUGHT_UP_SLOTS = 2;

    private static final String PASSPHRASE = "only for a benchmark";
    private static final JsonMapper JSON = new JsonMapper();

    static void measure(AgedChain chain) throws Exception {
        chain.announce("starting the voters");
        PortBlock ports = PortBlock.anyFree(ForgeChain.VOTERS);
        try (UnsupervisedNodes nodes = new UnsupervisedNodes(chain.sandbox().context(), chain.folder(), ports)) {
            List<Process> voters = new ArrayList<>();
            for (int i = 0; i < ForgeChain.VOTERS; i++) {
                List<Integer> earlier = IntStream.range(0, i).boxed().toList();
                voters.add(nodes.start(chain.variant(), ForgeChain.voter(i), i, earlier));
            }
            for (int i = 0; i < ForgeChain.VOTERS; i++) {
                chain.await(voters.get(i), ports, i, POLL_INTERVAL, status -> takesPayments(status, chain.pace()));
            }
            Path cookie = nodes.cookie(ForgeChain.voter(0));
            NodeAccess access = new NodeAccess(ports.rpcUri(0), Optional.of(Files.readString(cookie).strip()));
            new ClientCosts(chain, voters.getFirst(), access, cookie).measure();
        }
    }

    private static boolean takesPayments(NodeStatus status, ForgedPace pace) {
        Instant recent = Instant.now().minus(pace.interval().multipliedBy(CAUGHT_UP_SLOTS));
        return status.readiness().ready()
                && status.payments().approves()
                && status.chain().headTime().filter(recent::isBefore).isPresent();
    }

    private void measure() throws Exception {
        try (RpcClient client = new RpcClient(access)) {
            // Always, so that the other steps do not pay for the first call on the address.
            measureGetbalance(client);
            if (chain.steps().contains(AgeStep.EXPLORER)) {
                measureExplorer(client);
            }
        }
        if (chain.steps().contains(AgeStep.WALLET) || chain.steps().contains(AgeStep.SEND)) {
            createWallet(ForgeChain.REWARDS);
        }
        if (chain.steps().contains(AgeStep.WALLET)) {
            measureWalletBalance();
        }
        if (chain.steps().contains(AgeStep.SEND)) {
            measureSend();
        }
    }

    private void measureGetbalance(RpcClient client) throws Exception {
        Address rewards = ForgeChain.address(ForgeChain.REWARDS);
        // Connects, and loads the classes of the call.
        client.call(Calls.balance(ForgeChain.address(ForgeChain.SMALL_WALLET)));
        chain.announce(AgeMeasure.FIRST_GETBALANCE.title);
        chain.costs().put(AgeMeasure.FIRST_GETBALANCE, ofRequest(() -> awaitBalance(client, rewards)));
        repeat(AgeMeasure.REPEATED_GETBALANCE, () -> ofRequest(() -> client.call(Calls.balance(rewards))));
    }

    /** Asks again while the node needs longer than one call may take. */
    private long awaitBalance(RpcClient client, Address address) throws RpcException, InterruptedException {
        long end = System.nanoTime() + chain.patience().toNanos();
        while (true) {
            try {
                return client.call(Calls.balance(address));
            } catch (RpcException e) {
                boolean isSlow = e.isTemporary() || e.reason().equals("HTTP_503");
                if (!isSlow || System.nanoTime() - end > 0) {
                    throw e;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    private void measureExplorer(RpcClient client) throws Exception {
        long middle = chain.blocks() / 2;
        Hash coinbase = client.call(Calls.block(middle)).txids().getFirst();
        List<Map.Entry<AgeMeasure, String>> pages =
                List.of(
                        Map.entry(AgeMeasure.BLOCKS_PAGE, "blocks"),
                        Map.entry(AgeMeasure.BLOCK_PAGE, "blocks/" + middle),
                        Map.entry(AgeMeasure.TRANSACTION_PAGE, "transactions/" + coinbase.toHex()),
                        Map.entry(AgeMeasure.ADDRESS_PAGE, "addresses/" + ForgeChain.address(ForgeChain.REWARDS)));
        try (Console console =
                        Console.start(
                                new ExploredNode(ForgeChain.voter(0), access),
                                0,
                                Console.newKey(),
                                chain.sandbox().context().clock());
                HttpClient browser = HttpClient.newHttpClient()) {
            for (Map.Entry<AgeMeasure, String> page : pages) {
                HttpRequest request = HttpRequest.newBuilder(console.address().resolve(page.getValue())).build();
                repeat(page.getKey(), () -> ofRequest(() -> load(browser, request)));
            }
        }
    }

    private static String load(HttpClient browser, HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> page = browser.send(request, HttpResponse.BodyHandlers.ofString());
        if (page.statusCode() != HttpURLConnection.HTTP_OK) {
            throw CommandException.failed(
                    "benchmark aborted: the explorer answered %s with HTTP %d: %s"
                            .formatted(request.uri().getPath(), page.statusCode(), page.body()));
        }
        return page.body();
    }

    private void createWallet(String key) throws IOException, InterruptedException {
        timeCli(key, "wallet", "create");
        timeCli(key, "wallet", "import", chain.folder().resolve(key + ".pem").toString());
    }

    private void measureWalletBalance() throws Exception {
        repeat(AgeMeasure.WALLET_BALANCE, () -> timeCli(ForgeChain.REWARDS, "wallet", "balance", "-o", "json"));
        long coins = JSON.readTree(output()).path("coins").asLong();
        long forged = chain.pace().rewardCoins(chain.blocks());
        if (coins < forged) {
            throw CommandException.failed(
                    "benchmark aborted: %d coins in the balance, expected at least %d".formatted(coins, forged));
        }
    }

    private void measureSend() throws Exception {
        createWallet(ForgeChain.SMALL_WALLET);
        String recipient = ForgeChain.address(ForgeChain.OBSERVER).toString();
        repeat(AgeMeasure.SMALL_SEND, () -> timeCli(ForgeChain.SMALL_WALLET, "send", recipient, "1"));
        repeat(AgeMeasure.SEND, () -> timeCli(ForgeChain.REWARDS, "send", recipient, "1"));
    }

    private void repeat(AgeMeasure measure, Callable<Cost> attempt) throws Exception {
        chain.announce(measure.title);
        List<Cost> attempts = new ArrayList<>();
        for (int i = 0; i < ATTEMPTS; i++) {
            attempts.add(attempt.call());
        }
        chain.costs().put(measure, Cost.median(attempts));
    }

    /** Measures a request of this process. The memory is the node's. */
    private Cost ofRequest(Callable<?> request) throws Exception {
        Duration before = nodeCpu();
        long start = System.nanoTime();
        request.call();
        return new Cost(
                Samples.secondsSince(start),
                Samples.seconds(nodeCpu().minus(before)),
                ProcessStats.peakMegabytes(node.toHandle()).orElse(0.0),
                0);
    }

    /** Measures a command on the wallet of this key. The memory is the wallet's. */
    private Cost timeCli(String key, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command =
                chain.sandbox()
                        .command("time-cli", arguments)
                        .redirectInput(new File("/dev/null"))
                        .redirectError(chain.folder().resolve("time-cli.log").toFile())
                        .redirectOutput(output());
        command.environment()
                .putAll(
                        Map.of(
                                "TIME_WALLET", chain.folder().resolve(key + ".wallet").toString(),
                                "TIME_WALLET_PASSPHRASE", PASSPHRASE,
                                "TIME_RPC_URL", access.uri().toString(),
                                "TIME_RPC_COOKIE", cookie.toString()));
        Duration before = nodeCpu();
        return Cost.ofCommand("time-cli " + String.join(" ", arguments), command).plusCpu(nodeCpu().minus(before));
    }

    private File output() {
        return chain.folder().resolve("output").toFile();
    }

    private Duration nodeCpu() {
        return ProcessStats.cpuTime(node.toHandle());
    }
}

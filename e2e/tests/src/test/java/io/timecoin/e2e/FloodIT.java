package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.operator.platform.NodeCoins;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Spending;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A payer floods every node of a real network with large payments, double spends and claims, while an ordinary wallet
 * pays.
 */
class FloodIT {
    private static final String SHOP = "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b";
    private static final long COIN = 2 * TxOutput.UNITS_PER_TIME;
    private static final int COINS = 400;

    /** About 200 kB, most of a block at the testnet's interval. */
    private static final int OUTPUTS = 3_700;

    private static final int PAYMENTS = 5;

    private final Timenet timenet;
    private final OwnedKey payer = OwnedKey.of(Bytes.fromHex("66".repeat(32)));
    private final Address own = payer.address(NetworkType.TESTNET);
    private final Set<String> refusals = ConcurrentHashMap.newKeySet();
    private final AtomicInteger rounds = new AtomicInteger();
    private final List<RpcClient> nodes = new ArrayList<>();
    private Hash chainId = Hash.ZERO;
    private volatile boolean isFlooding = true;

    FloodIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @BeforeEach
    void bringUp() throws Exception {
        timenet.up().succeeded();
        timenet.access().forEach(node -> nodes.add(new RpcClient(node)));
        chainId = nodes.getFirst().call(Calls.genesis()).hash();
    }

    @AfterEach
    void takeDown() {
        nodes.forEach(RpcClient::close);
        timenet.down();
    }

    @Test
    void anOrdinaryWalletPaysDuringAFlood() throws Exception {
        wallet("wallet create");
        Address victim = Address.parse(wallet("wallet new-address").strip());
        timenet.run("faucet", victim.toString(), "100").succeeded();
        Eventually.await("the wallet's coin", () -> timenet.cli("get-balance", victim.toString()).startsWith("100"));
        List<Coin> coins = fundPayer();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Boolean> flood = threads.submit(() -> flood(coins, victim));
            try {
                for (int paid = 0; paid < PAYMENTS; paid++) {
                    int before = rounds.get();
                    Eventually.await(
                            "two more rounds of the flood", () -> flood.isDone() || rounds.get() >= before + 2);
                    wallet("send " + SHOP + " 1 --yes");
                }
            } finally {
                isFlooding = false;
            }
            assertThat(flood.get()).isTrue();
        }

        Eventually.await(
                "the shop's money", () -> timenet.cli("get-balance", SHOP).startsWith(String.valueOf(PAYMENTS)));
        assertThat(refusals).anyMatch(refusal -> refusal.contains("get the space that is left"));
        String metrics = metrics();
        assertThat(metrics).containsPattern("time_node_payments_busy_total\\{cause=\"cheap\"} [1-9]");
        assertThat(metrics).contains("time_node_payments_busy_total{cause=\"backlog\"} 0.0");
    }

    private List<Coin> fundPayer() throws Exception {
        timenet.run("faucet", own.toString(), "900").succeeded();
        RpcClient node = nodes.getFirst();
        Eventually.await("the payer's coin", () -> timenet.cli("get-balance", own.toString()).startsWith("900"));
        GenesisFunds funds = GenesisFunds.of(payer, node);
        assertThat(funds.send(funds.prepare(Collections.nCopies(COINS, own), COIN), Duration.ofMinutes(1))).isPresent();
        return new NodeCoins(node).of(own, 0).stream().filter(coin -> coin.value() == COIN).toList();
    }

    /**
     * Each round claims the victim's coins, splits a coin between the nodes, and sends each node a large valid payment.
     */
    private boolean flood(List<Coin> coins, Address victim) throws RpcException, InterruptedException {
        Deque<Coin> unspent = new ArrayDeque<>(coins);
        Transaction seen = large(unspent.remove(), 0);
        while (isFlooding) {
            Coin split = unspent.remove();
            List<Coin> claimed = new ArrayList<>(new NodeCoins(nodes.getFirst()).of(victim, 0));
            claimed.add(new Coin(new OutPoint(seen.txid(), OUTPUTS), 0, own));
            for (int i = 0; i < nodes.size(); i++) {
                send(nodes.get(i), sign(claimed, List.of(Spending.output(0, own))));
                send(nodes.get(i), large(split, i));
            }
            unspent.add(split);
            for (RpcClient node : nodes) {
                Transaction valid = large(unspent.element(), 0);
                if (send(node, valid)) {
                    seen = valid;
                    unspent.remove();
                }
            }
            rounds.incrementAndGet();
        }
        return true;
    }

    /** Outputs beyond the first have no value, and only add bytes. */
    private Transaction large(Coin coin, int variant) {
        List<TxOutput> outputs = new ArrayList<>(Collections.nCopies(OUTPUTS, Spending.output(0, own)));
        outputs.set(0, Spending.output(coin.value() - Fees.least(coin.value()) - variant, own));
        return sign(List.of(coin), outputs);
    }

    private Transaction sign(List<Coin> coins, List<TxOutput> outputs) {
        return Spending.sign(chainId, coins, outputs, _ -> payer.signer(), Instant.now()).transaction();
    }

    private boolean send(RpcClient node, Transaction payment) throws RpcException, InterruptedException {
        try {
            node.call(Calls.send(payment));
            return true;
        } catch (RpcException e) {
            if (e.code() == 0) {
                throw e;
            }
            refusals.add(e.getMessage());
            return false;
        }
    }

    private String metrics() throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create(timenet.rpc(0) + "/metrics")).build(),
                            BodyHandlers.ofString())
                    .body();
        }
    }

    private String wallet(String arguments) {
        return timenet.cliWithWallet((arguments + " --wallet=" + timenet.file("wallet")).split(" "));
    }
}

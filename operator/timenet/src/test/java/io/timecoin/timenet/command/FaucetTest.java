package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.sun.net.httpserver.HttpExchange;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.TestGenesis;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.stub.JsonRpcStub;
import io.timecoin.stub.StubServer;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.wallet.LargestCoins;
import io.timecoin.wallet.OwnedKey;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * The faucet against a node that lists coins of 1 TIME, and refuses the connection on which a payment would be sent.
 */
class FaucetTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Genesis GENESIS = TestGenesis.ofFour();
    private static final OwnedKey KEY = OwnedKey.of(MasternodeKey.generate().seed());
    private static final String ADDRESS = KEY.address(GENESIS.type()).toString();

    private final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    private final Terminal terminal = new Terminal(nowhere, nowhere, false);
    private final AtomicInteger listed = new AtomicInteger();

    private String manifest = TestNetworks.YAML;
    private int coins = 50_000;

    @Test
    void aLargeFundingKeyIsReadOnlyUntilItsCoinsSuffice() throws IOException {
        assertThat(pay(ADDRESS, "5")).isInstanceOf(RpcException.class);

        assertThat(listed).hasValue(LargestCoins.FIRST_PAGE);
        assertThat(terminal.interruptNotice().orElseThrow())
                .matches("the payment may have been sent, .* time-cli finality [0-9a-f]{64}");
    }

    @Test
    void furtherPagesAreReadWhileTheCoinsDoNotSuffice() throws IOException {
        coins = LargestCoins.FIRST_PAGE + 10;

        assertThat(pay(ADDRESS, "5000")).hasMessageContaining("insufficient funds");

        assertThat(listed).hasValue(coins);
    }

    @Test
    void theAmountMayComeFirst() throws IOException {
        pay("5", ADDRESS);

        assertThat(terminal.interruptNotice().orElseThrow()).contains("may have been sent");
    }

    @Test
    void onlyANetworkWithItsOwnChainHasAFaucetThatCanRunDry() throws IOException {
        coins = 0;
        assertThat(pay(ADDRESS, "5")).hasMessageStartingWith("the faucet has insufficient funds");

        manifest = manifest.replace("blockInterval: 2s", "join: {genesisHash: ab, trusted: {height: 1, hash: cd}}");
        assertThat(pay(ADDRESS, "5")).isInstanceOf(CommandException.class).hasMessageContaining("so it has no faucet");
        assertThat(terminal.interruptNotice()).contains("nothing was sent");
    }

    /** Runs the command, and returns why it failed. */
    private Throwable pay(String... arguments) throws IOException {
        CliContext context = CliContext.ofProcess().with(terminal);
        Faucet faucet = new Faucet(context);
        new CommandLine(faucet).parseArgs(arguments);
        try (StubServer node = new StubServer(this::serve)) {
            return catchThrowable(
                    () -> faucet.run(new Target(context, new PlatformOption(), Optional.empty(), _ -> platform(node))));
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("POST")) {
            JsonRpcStub.serve(exchange, this::call);
        } else {
            StubServer.respond(exchange, 404, "{}");
        }
    }

    private JsonNode call(String method, JsonNode parameters) throws IOException {
        if (method.equals("getgenesis")) {
            return JSON.createObjectNode().set("settings", JSON.readTree(GENESIS.toJson()));
        }
        ArrayNode page = JSON.createArrayNode();
        while (page.size() < parameters.path(3).asInt(Calls.UNSPENT_PAGE) && listed.get() < coins) {
            page.addObject()
                    .put("address", ADDRESS)
                    .put("amount", 1)
                    .put("spendable", true)
                    .put("txid", "ab".repeat(32))
                    .put("vout", listed.getAndIncrement());
        }
        return page;
    }

    private Platform platform(StubServer node) {
        Funds funds =
                new Funds() {
                    @Override
                    public List<Supplier<NodeAccess>> access() {
                        return List.of(() -> new NodeAccess(node.uri(), Optional.empty()));
                    }

                    @Override
                    public OwnedKey key() {
                        return KEY;
                    }

                    @Override
                    public Hold lock() {
                        return () -> {};
                    }

                    @Override
                    public void close() {}
                };
        NetworkClient network =
                proxy(
                        NetworkClient.class,
                        (_, method, _) ->
                                switch (method.getName()) {
                                    case "funds" -> funds;
                                    case "effectiveStatus" -> TimeNetworkStatus.builder().build();
                                    case "name" -> "testnet";
                                    case "desired" -> TimeNetworkCodec.parse(manifest);
                                    default -> throw new AssertionError(method);
                                });
        return proxy(Platform.class, (_, method, _) -> method.getName().equals("identity") ? "a stub" : network);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}

package io.timecoin.testcontainers;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A network of real masternodes in one container, with ten funded accounts.
 *
 * <pre>{@code
 * try (var testnet = new TimeTestnetContainer("time-testnet:1.8.0")) {
 *     testnet.start();
 *     List<String> accounts = testnet.getAccounts();
 *     testnet.pay(accounts.get(0), accounts.get(1), new BigDecimal("12.5"));
 * }
 * }</pre>
 *
 * <p>Amounts are in TIME. Methods that call the running network throw {@link TestnetException} if it refuses.
 */
public final class TimeTestnetContainer extends GenericContainer<TimeTestnetContainer> {
    private static final int CONSOLE_PORT = 24_100;
    private static final int RPC_PORT = 24_101;
    private static final int CONTROL_PORT = 24_102;
    private static final String TOKEN = "TIME_TESTNET_TOKEN";
    private static final String RECOVERY_PHRASE = "TIME_TESTNET_RECOVERY_PHRASE";

    /** A start takes seconds, and much longer on a busy CI runner. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(3);

    private static final String CONSOLE_HOSTS = "TIME_TESTNET_CONSOLE_HOSTS";

    /** A regular file that the container's unprivileged user may read. */
    private static final int READABLE = 0100644;

    private final JsonHttp http = new JsonHttp();

    /**
     * @param image a {@code time-testnet} image with its tag, from any registry
     */
    public TimeTestnetContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /**
     * @param image a {@code time-testnet} image with its tag, from any registry
     */
    public TimeTestnetContainer(DockerImageName image) {
        super(image);
        addExposedPorts(CONSOLE_PORT, RPC_PORT, CONTROL_PORT);
        setWaitStrategy(Wait.forHttp("/health").forPort(CONTROL_PORT).withStartupTimeout(STARTUP_TIMEOUT));
    }

    /** Adds the Docker host to the console's allowed host names, which a remote Docker host needs. */
    @Override
    protected void configure() {
        List<String> hosts = new ArrayList<>(List.of(getEnvMap().getOrDefault(CONSOLE_HOSTS, "").split(",", -1)));
        hosts.removeIf(String::isBlank);
        if (!hosts.contains(getHost())) {
            hosts.add(getHost());
        }
        withEnv(CONSOLE_HOSTS, String.join(",", hosts));
    }

    /** Sets the number of masternodes, from 3 to 49. The default, 4, is the smallest that tolerates a failure. */
    public TimeTestnetContainer withMasternodes(int count) {
        return withEnv("TIME_TESTNET_MASTERNODES", Integer.toString(count));
    }

    /** Sets the time between blocks, in whole seconds from 1 s to 1 h. The default is 2 s. */
    public TimeTestnetContainer withBlockInterval(Duration interval) {
        String text = interval.toMillisPart() == 0 ? interval.toSeconds() + "s" : interval.toMillis() + "ms";
        return withEnv("TIME_TESTNET_BLOCK_INTERVAL", text);
    }

    /** Runs the network of a TimeNetwork manifest, which then sets the size and the block interval. */
    public TimeTestnetContainer withManifest(Path manifest) {
        return withCopyFileToContainer(MountableFile.forHostPath(manifest, READABLE), "/etc/time/network.yaml");
    }

    /** Replaces the public default token with one of at least 16 characters. */
    public TimeTestnetContainer withToken(String token) {
        return withEnv(TOKEN, token);
    }

    /** Funds the accounts of this BIP-39 phrase instead of the public default. */
    public TimeTestnetContainer withRecoveryPhrase(String phrase) {
        return withEnv(RECOVERY_PHRASE, phrase);
    }

    /** The bearer token for JSON-RPC and the control API. */
    public String getToken() {
        return getEnvMap().getOrDefault(TOKEN, "time-testnet-token");
    }

    /** The recovery phrase of the funded accounts. */
    public String getRecoveryPhrase() {
        return getEnvMap().getOrDefault(RECOVERY_PHRASE, "test test test test test test test test test test test junk");
    }

    /** The JSON-RPC endpoint, served by a running masternode. Its WebSocket is at {@code /ws}. */
    public URI getRpcUrl() {
        return url(RPC_PORT, "");
    }

    /** The web console. */
    public URI getConsoleUrl() {
        return url(CONSOLE_PORT, "");
    }

    /** The control API, of which this class is a client. */
    public URI getControlUrl() {
        return url(CONTROL_PORT, "");
    }

    /** The genesis hash, which transactions are signed for. A {@link #reset} changes it. */
    public String getChainId() {
        return describe().path("chainId").asText();
    }

    /** The addresses of the ten funded accounts, each with 10,000 TIME at the start. */
    public List<String> getAccounts() {
        List<String> accounts = new ArrayList<>();
        describe().path("accounts").forEach(account -> accounts.add(account.asText()));
        return List.copyOf(accounts);
    }

    /** The names of all masternodes, such as {@code gold-0}, whether they run or not. */
    public List<String> getMasternodes() {
        return List.copyOf(describe().path("masternodes").findValuesAsText("name"));
    }

    /** The spendable balance of an address, including final payments that are not in a block yet. */
    public BigDecimal getBalance(String address) {
        return rpc("getbalance", address).decimalValue();
    }

    /** A masternode's log. */
    public String getMasternodeLog(String name) {
        return http.get(url(CONTROL_PORT, masternode(name, "log")), getToken());
    }

    /** Pays any address from the faucet, waits for finality, and returns the transaction ID. */
    public String fund(String address, BigDecimal amount) {
        return control("/fund", Map.of("address", address, "amount", amount.toPlainString())).path("txid").asText();
    }

    /** Pays from one of the {@link #getAccounts accounts}, waits for finality, and returns the transaction ID. */
    public String pay(String from, String to, BigDecimal amount) {
        return control("/pay", Map.of("from", from, "to", to, "amount", amount.toPlainString())).path("txid").asText();
    }

    /** Shuts a masternode down cleanly. It stays down until {@link #startMasternode}. */
    public void stopMasternode(String name) {
        control(masternode(name, "stop"), Map.of());
    }

    /** Kills a masternode with SIGKILL. It stays down until {@link #startMasternode}. */
    public void killMasternode(String name) {
        control(masternode(name, "kill"), Map.of());
    }

    /** Starts a masternode. If no other is down, waits until all are ready. */
    public void startMasternode(String name) {
        control(masternode(name, "start"), Map.of());
    }

    /** Starts a new chain with the initial balances, and waits until all masternodes are ready. */
    public void reset() {
        control("/reset", Map.of());
    }

    /** Calls a JSON-RPC method with positional parameters, and returns its result. */
    public JsonNode rpc(String method, Object... parameters) {
        JsonNode answer =
                http.post(
                        url(RPC_PORT, "/"),
                        getToken(),
                        Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", Arrays.asList(parameters)));
        if (answer.hasNonNull("error")) {
            throw new TestnetException(method + " failed: " + answer.path("error"));
        }
        return answer.path("result");
    }

    private JsonNode describe() {
        return JsonHttp.parse(http.get(url(CONTROL_PORT, "/testnet"), getToken()));
    }

    private JsonNode control(String path, Map<String, String> body) {
        return http.post(url(CONTROL_PORT, path), getToken(), body);
    }

    private static String masternode(String name, String action) {
        return "/masternodes/" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "/" + action;
    }

    private URI url(int port, String path) {
        return URI.create("http://" + getHost() + ":" + getMappedPort(port) + path);
    }
}

package io.timecoin.e2e.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.timecoin.crds.v1alpha1.status.CollateralState;
import io.timecoin.crds.v1alpha1.status.CollateralStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Command;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Load;
import io.timecoin.e2e.Timenet;
import io.timecoin.e2e.Zip;
import io.timecoin.operator.platform.kubernetes.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A network loses its namespace, and the commands of the manual restore it from an object store. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(5)
class DisasterRecoveryIT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String PAYEE = "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b";
    private static final String ENV_VALUE = "planted-env-value";
    private static final String BY_HAND = "reference/recovery-reference.md";
    private static final String WRONG_KEY = "planted-wrong-key";

    private final Path folder;
    private final TestNetwork network;
    private final TestStore store;
    private final Timenet timenet;

    DisasterRecoveryIT(TestCluster cluster, @TempDir Path folder) {
        this.folder = folder;
        network = new TestNetwork(cluster);
        store = new TestStore(cluster, folder);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
        store.close();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // other classes share the machine
    void theChainReturnsFromTheStoreAndAColdWalletSpendsItsCollateral() throws Exception {
        assumeTrue(TestStore.isInstalled(), "needs minio and rclone in PATH");
        assumeTrue(Command.isThere("age"), "needs age in PATH");
        network.apply(network.yaml("Delete"));
        store.start("backups");
        shell(manual("backups.md", "age-keygen"));
        network.awaitComplete();
        String cold = wallet("wallet create");

        Load.during(timenet.start(network.withOptions(Load.arguments(5))), () -> backUp(cold));
        JsonNode backup = json(store.rclone("cat", "store:backups", "--include=manifest.json"));
        String blockHash = "get-block-hash " + backup.path("height").asLong();
        assertThat(cli(blockHash)).isEqualTo(backup.path("head").asText());
        pay(cold, "7");
        shell(manual("backups.md", "portable="));

        network.destroyNamespace();
        restore(cold);

        assertThat(cli(blockHash)).isEqualTo(backup.path("head").asText());
        assertBalance("500", "1000");
        network.assertOneHash();

        network.apply(yaml(cold, 0) + restoreSpec());
        awaitCollateral(CollateralState.RELEASED);
        wallet("send " + PAYEE + " 1400");
        Eventually.await("the spent collateral", () -> network.status().collateral().isEmpty());
        assertThat(cli("get-balance " + PAYEE)).startsWith("1400");
    }

    private void backUp(String cold) {
        network.createClaim("backups");
        createCredentials(TestStore.SECRET_KEY);
        network.apply(
                yaml(cold, 1)
                        + "  backup: {schedule: '@yearly', claimName: backups, objectStore: %s, keyRecipients: [%s], continuous: false}\n"
                                .formatted(objectStore(), shell("age-keygen -y owner.key")));
        awaitCollateral(CollateralState.LOCKED);
        pay(cold, "500");
        assertBalance("500", "1000");

        shell(manual("backups.md", "kubectl create job"));
        network.await(
                "backed up",
                status -> TestNetwork.isTrue(status, "BackedUp") && TestNetwork.isTrue(status, "KeysBackedUp"));
        shell(manual("backups.md", "kubectl get configmap testnet-backup-keys"));
    }

    /** The first attempt has the wrong credentials. */
    private void restore(String cold) {
        String savedByHand = shell(manual(BY_HAND, "kubectl create -f keys.json") + " --dry-run=server -o name");
        shell(withKeys(manual(BY_HAND, "kubectl create secret generic s3"), WRONG_KEY));
        String keys = store.rclone("cat", "store:backups", "--include=keys.json.gz.age").strip();
        shell("cat > keys.json.gz.age <<END\n%s\nEND".formatted(keys));
        String fromBackup = shell(manual("disaster-recovery.md", "age --decrypt") + " -o name");
        assertThat(fromBackup.lines())
                .as("all but the clients' tokens")
                .containsExactlyInAnyOrderElementsOf(
                        savedByHand.lines().filter(name -> !name.endsWith("-rpc-client")).toList());
        assertThat(store.rclone("cat", "store:backups/testnet", "--include=/*/genesis.json"))
                .isEqualToIgnoringNewLines(
                        network.kubectl("get", "configmap/testnet-genesis", "-o", "jsonpath={.data.genesis\\.json}"));
        network.apply(yaml(cold, 1) + restoreSpec());
        network.await("refused by the store", DisasterRecoveryIT::namesTheCredentials);
        assertTheReportNamesTheCauseAndNoSecret();

        network.kubectl("delete", "secret", "s3");
        createCredentials(TestStore.SECRET_KEY);
        network.awaitComplete();
    }

    private static boolean namesTheCredentials(TimeNetworkStatus status) {
        return status.conditions().stream()
                .anyMatch(condition ->
                        condition.getReason().equals("RestoreFailed")
                                && condition.getMessage().contains("credentials"));
    }

    private void assertTheReportNamesTheCauseAndNoSecret() {
        Path zip = folder.resolve("report.zip");

        timenet.run(network.withOptions("report", zip.toString())).succeeded();

        Map<String, String> entries = Zip.read(zip);
        assertThat(entries.get("summary.txt")).contains("RestoreFailed", "credentials");
        assertThat(entries.toString())
                .contains("testnet-gold-0-restore", "PLANTED_NAME")
                .doesNotContain(ENV_VALUE)
                .doesNotContain(secrets());
    }

    /** Every line of the namespace's Secrets except PEM markers, and each whole value in Base64. */
    private List<String> secrets() {
        List<String> encoded =
                json(network.kubectl("get", "secrets", "-o", "json")).findValues("data").stream()
                        .flatMap(JsonNode::valueStream)
                        .map(JsonNode::asText)
                        .filter(value -> !value.isEmpty())
                        .toList();
        assertThat(encoded).as("five keys, the funding key, tokens and credentials").hasSizeGreaterThan(8);
        Stream<String> lines =
                encoded.stream()
                        .flatMap(value -> new String(Base64.getDecoder().decode(value), UTF_8).lines())
                        .filter(line -> !line.isBlank() && !line.startsWith("-----"));
        return Stream.concat(encoded.stream(), lines).toList();
    }

    private String yaml(String cold, int replicas) {
        String pool =
                """
                  - name: cold
                    tier: Bronze
                    replicas: %d
                    collateralAddress: %s
                    resources: {requests: {cpu: 50m}, limits: {memory: 384Mi}}
                    env: [{name: PLANTED_NAME, value: %s}]
                """
                        .formatted(replicas, cold, ENV_VALUE);
        return network.yaml("Delete").replace("  rollout:\n", pool + "  rollout:\n");
    }

    private String objectStore() {
        return "{url: 's3://backups/testnet', endpoint: '%s', credentialsSecret: s3}".formatted(store.endpoint());
    }

    private String restoreSpec() {
        return "  restore: {objectStore: %s, rewind: true}\n".formatted(objectStore());
    }

    private void createCredentials(String secretKey) {
        shell(withKeys(manual("backups.md", "kubectl create secret generic s3"), secretKey));
    }

    private static String withKeys(String commands, String secretKey) {
        return commands.replace("=ID", "=" + TestStore.ACCESS_KEY).replace("=KEY", "=" + secretKey);
    }

    private void awaitCollateral(CollateralState state) {
        network.await(
                "scaled, with collateral that is " + state,
                status ->
                        network.isAboutSpec(status)
                                && TestNetwork.isTrue(status, "Scaled")
                                && status.collateral().stream()
                                        .map(CollateralStatus::state)
                                        .toList()
                                        .equals(List.of(state)));
    }

    /** Returns once every masternode has the payment in a block. */
    private void pay(String address, String amount) {
        timenet.run(network.withOptions("faucet", address, amount)).succeeded();
        network.awaitHeight(network.height() + 2);
    }

    private void assertBalance(String spendable, String locked) {
        JsonNode balance = json(wallet("wallet balance -o json"));
        assertThat(balance.path("spendable").decimalValue()).isEqualByComparingTo(spendable);
        assertThat(balance.path("locked").decimalValue()).isEqualByComparingTo(locked);
    }

    /** Runs {@code time-cli} as a process, whose environment names the node. */
    private String cli(String arguments) {
        return withNode((url, token) ->
                shell("TIME_RPC_URL=%s TIME_RPC_COOKIE=%s ./time-cli %s".formatted(url, token, arguments)));
    }

    private String wallet(String arguments) {
        return withNode((url, token) ->
                timenet.cliWithWallet("%s --rpc-url=%s --rpc-cookie=%s".formatted(arguments, url, token).split(" ")));
    }

    /** Gives a client outside the cluster the URL of a node, and the file with the client token. */
    private String withNode(BiFunction<String, Path, String> client) {
        try (LocalPortForward rpc = network.forward("gold-0")) {
            Path token =
                    Files.writeString(
                            folder.resolve("token"), network.secret(new Names("testnet").rpcClientSecret(), "token"));
            return client.apply("http://127.0.0.1:" + rpc.getLocalPort(), token);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String shell(String commands) {
        return timenet.shell("set -e\n" + network.shellSetUp() + commands).succeeded().output().strip();
    }

    /** The code block of a page that starts with these words. */
    private String manual(String page, String start) {
        try {
            return Stream.of(Files.readString(timenet.page(page)).split("\n\n"))
                    .filter(block -> block.startsWith("    " + start))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(page + " lacks " + start));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }
}

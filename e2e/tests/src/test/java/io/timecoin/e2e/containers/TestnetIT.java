package io.timecoin.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Volume;
import io.timecoin.e2e.Command;
import io.timecoin.e2e.CurrentRelease;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Node;
import io.timecoin.e2e.SharedImages;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.testcontainers.TestnetException;
import io.timecoin.testcontainers.TimeTestnetContainer;
import io.timecoin.wallet.Mnemonic;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The {@code time-testnet} container and its Testcontainers module, with the examples of docs/testing.md. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@EnabledIf(value = Docker.ANSWERS, disabledReason = Docker.MISSING)
@Order(9)
class TestnetIT {
    private static final String IMAGE = SharedImages.TESTNET;
    private static final BigDecimal INITIAL = new BigDecimal("10000");

    /**
     * The start takes up to 30 CPU seconds, and beside kind's nodes a container can get as little as a seventh of a
     * core.
     */
    private static final Duration STARTUP = Duration.ofMinutes(8);

    @BeforeAll
    void loadImage() throws IOException {
        Docker.load(SharedImages.testnetArchive());
    }

    @AfterAll
    void removeImage() {
        Docker.remove(IMAGE);
    }

    @Test
    void aMavenProjectOnJava17PaysKillsAMasternodeAndPaysAgain(@TempDir Path folder) throws IOException {
        Optional<Path> java17 = OutsideProject.java17();
        assumeTrue(java17.isPresent(), "no JDK 17: set JAVA_HOME_17 to one");

        String output =
                new OutsideProject(folder)
                        .test(java17.get(), example("xml"), example("java").replace("time-testnet:1.8.0", IMAGE));

        assertThat(output).contains("Java version: 17", "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void aMountedManifestRunsOnMainnetWithItsOwnSecrets(@TempDir Path folder) throws IOException {
        Path manifest =
                Files.writeString(
                        folder.resolve("network.yaml"),
                        """
                        apiVersion: time-coin.io/v1alpha1
                        kind: TimeNetwork
                        metadata: {name: own}
                        spec:
                          image: time-node:1.8.0
                          chain: {network: Mainnet}
                          masternodes: [{name: own, tier: Gold, replicas: 3}]
                        """);
        try (TimeTestnetContainer own =
                new TimeTestnetContainer(IMAGE)
                        .withStartupTimeout(STARTUP)
                        .withManifest(manifest)
                        .withToken(UUID.randomUUID().toString())
                        .withRecoveryPhrase(Mnemonic.generate().words())) {
            own.start();
            List<String> accounts = own.getAccounts();

            own.pay(accounts.get(0), accounts.get(1), BigDecimal.ONE);

            assertThat(own.getMasternodes()).containsExactly("own-0", "own-1", "own-2");
            assertThat(own.getBalance(accounts.get(1))).isEqualByComparingTo("10001");
            assertThat(own.getLogs()).doesNotContain(own.getToken(), own.getRecoveryPhrase());
        }
    }

    @Test
    void theImageOfTheReleaseMakesBlocksAndPayments() throws IOException {
        CurrentRelease release = CurrentRelease.get();
        String image = release.image("time-testnet");
        Docker.load(release.archive("time-testnet"));
        try (TimeTestnetContainer released = new TimeTestnetContainer(image).withStartupTimeout(STARTUP)) {
            released.start();
            Node node = gateway(released);
            long height = node.height();
            String receiver = newAddress();

            released.fund(receiver, BigDecimal.TEN);

            assertThat(released.getBalance(receiver)).isEqualByComparingTo(BigDecimal.TEN);
            Eventually.await("two more blocks", () -> node.height() >= height + 2);
        } finally {
            Docker.remove(image);
        }
    }

    /** These tests share a container, which must not keep running during the other tests. */
    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class RestrictedContainer {
        private final String volume = "time-testnet-" + UUID.randomUUID();
        private TimeTestnetContainer testnet = restricted();

        /** Configured as on Kubernetes: a read-only root file system, no capabilities, and the chain in a volume. */
        private TimeTestnetContainer restricted() {
            return new TimeTestnetContainer(IMAGE)
                    .withStartupTimeout(STARTUP)
                    .withCreateContainerCmdModifier(create ->
                            Objects.requireNonNull(create.getHostConfig())
                                    .withReadonlyRootfs(true)
                                    .withCapDrop(Capability.ALL)
                                    .withBinds(new Bind(volume, new Volume("/var/lib/time"))));
        }

        @BeforeAll
        void start() {
            testnet.start();
        }

        @AfterAll
        void remove() {
            testnet.stop();
            Docker.client().removeVolumeCmd(volume).exec();
        }

        @Test
        void theCurlExampleResetsTheChainAndFundsAnAccount() throws IOException {
            assumeTrue(Command.isThere("curl"), "no curl in PATH");
            String chain = testnet.getChainId();
            String script =
                    example("sh")
                            .replace("http://localhost:24101", testnet.getRpcUrl().toString())
                            .replace("http://localhost:24102", testnet.getControlUrl().toString());

            assertThat(Command.run("bash", "-ec", script)).contains("\"txid\"", "\"result\":10025");

            assertThat(testnet.getChainId()).isNotEqualTo(chain);
            assertThat(testnet.getAccounts().stream().skip(1))
                    .hasSize(9)
                    .allSatisfy(account -> assertThat(testnet.getBalance(account)).isEqualByComparingTo(INITIAL));
        }

        @Test
        void oneAccountPaysManyTimesAndTheRpcPortOutlivesEveryMasternode() {
            List<String> accounts = testnet.getAccounts();
            String receiver = newAddress();
            int paid = 0;
            String restarted = "";
            for (String masternode : testnet.getMasternodes()) {
                testnet.killMasternode(masternode);
                assertThat(gateway(testnet).status().orElseThrow().name())
                        .as("the node that serves, which must know all earlier payments")
                        .isNotEqualTo(restarted);
                for (int i = 0; i < 10; i++) {
                    testnet.pay(accounts.get(5), receiver, BigDecimal.ONE);
                    assertThat(testnet.getBalance(receiver)).isEqualByComparingTo(BigDecimal.valueOf(++paid));
                }
                testnet.startMasternode(masternode);
                restarted = masternode;
            }
            assertThat(paid).isEqualTo(40);
        }

        @Test
        void healthFollowsTheQuorum() {
            Eventually.await("Docker's health check passes", () -> "healthy".equals(state().getHealth().getStatus()));

            testnet.stopMasternode("free-0");
            testnet.killMasternode("bronze-0");
            Eventually.await("/health fails without a quorum", () -> status(testnet.getControlUrl(), "/health") == 503);

            testnet.startMasternode("free-0");
            testnet.startMasternode("bronze-0");
            testnet.fund(newAddress(), BigDecimal.TEN);
            assertThat(testnet.getMasternodeLog("free-0")).isNotEmpty();
            assertThat(status(testnet.getConsoleUrl(), "/")).isEqualTo(200);
        }

        @Test
        void mistakesAreRefusedWithTheirReason() {
            String account = testnet.getAccounts().get(9);
            String outsider = newAddress();

            assertThat(status(testnet.getControlUrl(), "/testnet")).as("without the token").isEqualTo(401);
            assertThatThrownBy(() -> testnet.killMasternode("gold-7"))
                    .hasMessageContainingAll("404", "it has bronze-0");
            assertThatThrownBy(() -> testnet.fund("TIME0", BigDecimal.ONE))
                    .hasMessageContainingAll("400", "is no address");
            assertThatThrownBy(() -> testnet.fund(account, new BigDecimal("-1")))
                    .hasMessageContainingAll("400", "not an amount");
            assertThatThrownBy(() -> testnet.pay(outsider, account, BigDecimal.ONE))
                    .hasMessageContainingAll("400", "not a funded account");
            assertThatThrownBy(() -> testnet.pay(account, outsider, new BigDecimal("20000")))
                    .hasMessageContainingAll("400", "10000 TIME in 5 coins");
            assertThatThrownBy(() -> testnet.rpc("nonsense")).isInstanceOf(TestnetException.class);
        }

        @Test
        void itStopsCleanlyAndANewContainerResumesFromItsVolume() {
            String receiver = newAddress();
            String chain = testnet.getChainId();
            testnet.fund(receiver, new BigDecimal("12.5"));

            Docker.client().stopContainerCmd(testnet.getContainerId()).withTimeout(60).exec();
            assertThat(state().getExitCodeLong()).as(testnet.getLogs()).isZero();
            testnet.stop();
            testnet = restricted();
            testnet.start();

            assertThat(testnet.getChainId()).isEqualTo(chain);
            testnet.fund(receiver, BigDecimal.ONE);
            assertThat(testnet.getBalance(receiver)).isEqualByComparingTo("13.5");
        }

        private InspectContainerResponse.ContainerState state() {
            return testnet.getCurrentContainerInfo().getState();
        }
    }

    private static Node gateway(TimeTestnetContainer testnet) {
        return new Node(testnet.getRpcUrl().toString().replaceAll("/$", ""));
    }

    private static int status(URI server, String path) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.sendAsync(
                            HttpRequest.newBuilder(server.resolve(path)).build(),
                            HttpResponse.BodyHandlers.discarding())
                    .join()
                    .statusCode();
        }
    }

    private static String newAddress() {
        return Address.of(MasternodeKey.generate().publicKey(), NetworkType.TESTNET).toString();
    }

    /** The code block of the page in this language. */
    private static String example(String language) throws IOException {
        String page = Files.readString(Path.of("../..", "docs", "testing.md"));
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}

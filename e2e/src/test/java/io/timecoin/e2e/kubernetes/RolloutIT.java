package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.status.NodeStatus;
import java.io.BufferedReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades on a whole cluster, good ones and bad ones. */
@OnCluster(ClusterKind.SOURCE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutIT {
    private final TestNetwork network;

    RolloutIT(TestCluster cluster) {
        network = new TestNetwork(cluster);
    }

    @BeforeAll
    void bringUp() {
        network.bringUp();
    }

    @AfterAll
    void remove() {
        network.remove();
    }

    @Test
    void aNetworkComesUpAndIsUpgradedWaveByWave() {
        TimeNetworkStatus before = network.status();
        assertThat(before.phase()).isEqualTo(Phase.RUNNING);
        assertThat(TestNetwork.connections(before)).isEqualTo(6);
        network.assertEncrypted();
        long height = network.height();

        network.upgradeTo(Images.NEXT_NODE);
        TimeNetworkStatus after = network.awaitComplete();

        assertThat(after.version()).isEqualTo("1.2.1");
        assertThat(TestNetwork.lastRollout(after).waves()).isEqualTo(4);
        assertThat(network.height()).isGreaterThan(height);
        assertThat(TestNetwork.MASTERNODES).allSatisfy(node -> assertRuns(node, "1.2.1"));
        network.assertEncrypted();
        network.assertOneHash();
    }

    @Test
    void anImageThatCannotBePulledIsTakenBackAndBlocksGoOn() {
        network.patch("{\"spec\": {\"rollout\": {\"progressDeadline\": \"30s\"}}}");

        assertTakenBack(Images.NOWHERE, "ImagePull");

        network.patch("{\"spec\": {\"rollout\": {\"progressDeadline\": null}}}");
    }

    @Test
    void anImageWhoseNodesNobodyShakesHandsWithIsTakenBackAndBlocksGoOn() {
        assertTakenBack(Images.FOREIGN_NODE, "Mainnet");
    }

    @Test
    void itsConsoleShowsTheChainAndPausesIt(@TempDir Path folder) throws Exception {
        network.patch("{\"spec\": {\"console\": {\"enabled\": true}}}");
        network.await("with a console", status -> TestNetwork.isTrue(status, "ConsoleAvailable"));
        Process forward =
                new Timenet(folder)
                        .start("console", "--on", "source", "--namespace", network.namespace());
        try (HttpClient http = HttpClient.newHttpClient();
                BufferedReader said = forward.inputReader(StandardCharsets.UTF_8)) {
            URI console = URI.create(said.readLine());
            NodeStatus.RecentBlock block =
                    network.node("gold-0").orElseThrow().chain().recent().getFirst();
            HttpRequest page =
                    HttpRequest.newBuilder(console.resolve("/blocks/" + block.height())).build();
            Eventually.await(
                    "the block in the explorer",
                    () ->
                            http.sendAsync(page, HttpResponse.BodyHandlers.ofString())
                                    .join()
                                    .body()
                                    .contains(block.hash()));

            HttpRequest pause =
                    HttpRequest.newBuilder(console.resolve("/rollout/pause"))
                            .header(
                                    "Authorization",
                                    console.getFragment().replace("key=", "Bearer "))
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build();
            assertThat(http.send(pause, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(202);
            assertThat(network.find().orElseThrow().getSpec().rollout().paused()).isTrue();
        } finally {
            forward.destroy();
            network.patch("{\"spec\": {\"console\": null, \"rollout\": {\"paused\": false}}}");
        }
        network.await(
                "running",
                status -> network.isAboutSpec(status) && status.phase() == Phase.RUNNING);
        Eventually.await(
                "the end of the console",
                () ->
                        !network.kubectl("get", "deployments,roles", "-o", "name")
                                .contains("console"));
    }

    private void assertTakenBack(String image, String reason) {
        SortedMap<String, String> before = network.uids();
        String version = requireNonNull(network.status().version());

        network.upgradeTo(image);

        TimeNetworkStatus after =
                network.await(
                        "taken back",
                        status ->
                                network.isAboutSpec(status)
                                        && status.rollout() != null
                                        && status.rollout().step() == RolloutStep.ROLLED_BACK);
        assertThat(after.phase()).isEqualTo(Phase.RUNNING);
        assertThat(after.version()).isEqualTo(version);
        assertThat(after.failedRevision()).isNotNull();
        assertThat(after.conditions())
                .filteredOn(condition -> condition.getType().equals("RolloutComplete"))
                .singleElement()
                .satisfies(condition -> {
                    assertThat(condition.getReason()).isEqualTo("RolledBack");
                    assertThat(condition.getMessage()).contains("free-0", reason);
                });
        assertThat(TestNetwork.MASTERNODES).allSatisfy(node -> assertRuns(node, version));
        assertOneWasReplaced(before);
        network.assertOneHash();
    }

    private void assertOneWasReplaced(SortedMap<String, String> before) {
        SortedMap<String, String> after = network.uids();
        List<String> replaced =
                before.entrySet().stream()
                        .filter(pod -> !pod.getValue().equals(after.get(pod.getKey())))
                        .map(Map.Entry::getKey)
                        .toList();
        assertThat(replaced).containsExactly(network.pod("free-0"));
    }

    private void assertRuns(String masternode, String version) {
        assertThat(network.node(masternode))
                .as(masternode)
                .hasValueSatisfying(node -> assertThat(node.version()).isEqualTo(version));
    }
}

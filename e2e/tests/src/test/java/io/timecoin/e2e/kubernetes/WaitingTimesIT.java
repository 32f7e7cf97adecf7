package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.SharedImages;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.Seats;
import io.timecoin.operator.platform.kubernetes.Names;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Does what owners do to four voters with every default, and prints how long each task takes, for benchmarks.md. Each
 * time runs from the edit until the status says that the task is done.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@ResourceLock(OnCluster.NODES)
@EnabledIfSystemProperty(
        named = "machine.idle",
        matches = "true",
        disabledReason = "it compares times, and needs -Dmachine.idle=true")
class WaitingTimesIT {
    private static final int UPGRADES = 5;

    private final TestCluster cluster;
    private final TestNetwork network;

    WaitingTimesIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aTestnetIsUpgradedAgainAndAgain(@TempDir Path folder) {
        start("Testnet");
        for (int upgrade = 1; upgrade <= UPGRADES; upgrade++) {
            // A return to an earlier image would skip some gates.
            String image = "time-node:1.8.%d".formatted(10 + upgrade);
            cluster.load(List.of(SharedImages.archive(image, Map.of())));
        }

        for (int upgrade = 1; upgrade <= UPGRADES; upgrade++) {
            String image = "time-node:1.8.%d".formatted(10 + upgrade);
            time("upgrade " + upgrade + " of a Testnet", () -> upgradeTo(image));
        }
        time("a rollback", () -> Timenet.forClusters(folder).run(network.withOptions("rollback")).succeeded());

        assertThat(network.awaitComplete().version()).isEqualTo("1.8.%d".formatted(9 + UPGRADES));
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aMainnetIsUpgraded() {
        start("Mainnet");

        time("an upgrade of a Mainnet", () -> upgradeTo(Images.NEXT_NODE));
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aDiskAndAVoterAreReplacedAndAVoterIsAdded() {
        start("Testnet");

        replaceDisk("gold-0");
        network.patch("{\"spec\": {\"hibernate\": [\"gold-3\"]}}");
        Eventually.await("gold-3 to stop", () -> !network.uids().containsKey(network.pod("gold-3")));
        time(
                "replacing a lost voter",
                () -> {
                    network.patch("{\"spec\": {\"recovery\": {\"lost\": [\"gold-3\"]}}}");
                    awaitVoters("gold-0", "gold-1", "gold-2", "gold-4");
                });
        time(
                "adding a voter",
                () -> {
                    network.kubectl(
                            "patch",
                            "tnet",
                            "testnet",
                            "--type=json",
                            "-p",
                            "[{\"op\": \"replace\", \"path\": \"/spec/masternodes/0/replicas\", \"value\": 5}]");
                    awaitVoters("gold-0", "gold-1", "gold-2", "gold-4", "gold-5");
                });
    }

    private void replaceDisk(String voter) {
        network.kubectl("delete", "pvc", new Names("testnet").claim(voter), "--wait=false");
        network.evict(voter);
        Eventually.await(
                voter + " to have synced on a new disk",
                () -> network.node(voter).flatMap(node -> node.readiness().abstention()).isPresent());
        time(
                "a new disk, from its sync until it counts",
                () ->
                        Eventually.await(
                                voter + " to count", () -> network.node(voter).filter(NodeStatus::counts).isPresent()));
    }

    /** The CPU request is small, so that all Pods fit on two cores. */
    private void start(String type) {
        network.apply(
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet, namespace: %s}
                spec:
                  image: time-node:1.8.0
                  chain: {network: %s}
                  masternodes:
                    - {name: gold, tier: %s, replicas: 4, storage: {reclaim: Delete}, resources: {requests: {cpu: 50m}}}
                """
                        .formatted(network.namespace(), type, type.equals("Mainnet") ? "Bronze" : "Free"));
        time("the start of a " + type, network::awaitComplete);
    }

    private void upgradeTo(String image) {
        network.upgradeTo(image);
        assertThat(requireNonNull(network.awaitComplete().rollout()).image()).isEqualTo(image);
    }

    private void awaitVoters(String... names) {
        Eventually.await(
                "the voters " + List.of(names),
                () ->
                        network.node("gold-1")
                                .map(node -> node.seats().voters().stream().map(Seats.Voter::name).sorted().toList())
                                .equals(Optional.of(List.of(names))));
    }

    private static void time(String task, Runnable action) {
        Instant began = Instant.now();
        action.run();
        System.out.printf("waiting time: %s takes %d s%n", task, Duration.between(began, Instant.now()).toSeconds());
    }
}

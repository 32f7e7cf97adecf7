package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.CollateralState;
import io.timecoin.crds.v1alpha1.status.CollateralStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.resources.FundingSecret;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Masternodes join and leave when a pool's {@code replicas} changes. */
@ExtendWith(ApiServer.class)
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class ScalingIT {
    private static final String GOLD = "{name: gold, tier: Gold, replicas: 2}";

    /** Four masternodes on a chain that others may join. */
    static final String FOUR = TestCluster.YAML.replace("blockInterval: 1s}", "blockInterval: 1s, admission: Free}");

    @Nested
    @SharedSetUp
    class WithAFifthMasternode {
        @AutoClose private TestCluster cluster;

        @BeforeAll
        void bootstrap(ApiServer.Running server) {
            cluster = new TestCluster(server, FOUR);
            cluster.bootstrap(FOUR);
        }

        @Test
        @Order(1)
        void restartedOperatorResumesScalingAndSignsNothingTwice() {
            cluster.nodes.holdPayments(true);
            scaleGold(cluster, 3);
            cluster.awaitTrue("a registration", () -> !cluster.nodes.transactions().isEmpty());

            cluster.stopOperator();
            cluster.startOperator();
            long height = cluster.nodes.height();
            cluster.awaitTrue("blocks later", () -> cluster.nodes.height() > height + 5);
            assertThat(cluster.nodes.transactions()).hasSize(1);

            cluster.nodes.holdPayments(false);
            awaitMembers(cluster, 5);
            assertThat(cluster.nodes.transactions()).hasSize(1);
        }

        @Test
        @Order(2)
        void deletedKeyOfAnAddedMasternodeIsReportedAndNotRegenerated() {
            scaleGold(cluster, 3);
            awaitMembers(cluster, 5);

            cluster.client.resource(cluster.find(Secret.class, "testnet-gold-2-key").orElseThrow()).delete();

            assertThat(cluster.awaitCondition("Degraded", "KeySecretMissing").getMessage())
                    .contains("testnet-gold-2-key", "restore the Secret from a backup");
            assertThat(cluster.find(Secret.class, "testnet-gold-2-key")).isEmpty();
        }
    }

    @Test
    void scalingUpdatesTheDisruptionBudgetPeersAndVolumes(ApiServer.Running server) {
        try (TestCluster cluster = new TestCluster(server, FOUR)) {
            cluster.bootstrap(FOUR);

            scaleGold(cluster, 4);
            awaitMembers(cluster, 6);
            cluster.awaitCondition("Scaled", "AsExpected");

            assertThat(names(cluster, StatefulSet.class)).hasSize(6).contains("testnet-gold-2", "testnet-gold-3");
            cluster.awaitTrue("a budget for the quorum of 6", () -> leastPods(cluster) == 4);
            assertThat(peers(cluster)).contains("gold-2", "gold-3");
            assertThat(cluster.find(Pod.class, "testnet-gold-0-0").orElseThrow().getMetadata().getAnnotations())
                    .as("a change of the Pod, which makes the kubelet mount the new endorsements")
                    .containsKey(Labels.CONSENTS);
            List<String> keys = names(cluster, Secret.class);

            scaleGold(cluster, 2);
            awaitMembers(cluster, 4);
            cluster.awaitTrue(
                    "volumes of those who are there", () -> names(cluster, PersistentVolumeClaim.class).size() == 4);
            cluster.awaitCondition("Scaled", "AsExpected");

            assertThat(names(cluster, StatefulSet.class)).hasSize(4).doesNotContain("testnet-gold-2", "testnet-gold-3");
            cluster.awaitTrue("a budget for the quorum of 4", () -> leastPods(cluster) == 3);
            cluster.awaitTrue("peers of 4", () -> !peers(cluster).contains("gold-2"));
            assertThat(names(cluster, Secret.class)).isEqualTo(keys);
            cluster.awaitEvents("MasternodeJoined", "MasternodeLeft");
        }
    }

    @Test
    void theCollateralOfADeletedColdPoolStaysInTheStatusAndItsCheckpoint(ApiServer.Running server) {
        String silver = "  - {name: silver, tier: Silver}\n";
        String address = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";
        String cold = "  - {name: cold, tier: Bronze, collateralAddress: " + address + "}\n";
        String empty = FOUR.replace(silver, silver + cold.replace("Bronze", "Bronze, replicas: 0"));
        try (TestCluster cluster = new TestCluster(server, empty)) {
            cluster.bootstrap(empty);
            cluster.apply(FOUR.replace(silver, silver + cold), Behaviour.GOOD);
            awaitMembers(cluster, 5);
            awaitCollateral(cluster, CollateralState.LOCKED);

            cluster.apply(FOUR, Behaviour.GOOD);

            awaitMembers(cluster, 4);
            awaitCollateral(cluster, CollateralState.RELEASED);
            assertThat(cluster.find(ConfigMap.class, "testnet-rollouts").orElseThrow().getData().toString())
                    .contains(address);
            assertThat(cluster.find(ConfigMap.class, "testnet-rollouts").orElseThrow().getMetadata().getAnnotations())
                    .containsEntry("reloader.stakater.com/ignore", "true");
        }
    }

    private static void awaitCollateral(TestCluster cluster, CollateralState state) {
        cluster.await(
                state + " collateral",
                status -> status.collateral().stream().map(CollateralStatus::state).toList().equals(List.of(state)));
    }

    @Test
    void missingCollateralIsReportedAndScalingResumesOnceFunded(ApiServer.Running server) {
        try (TestCluster cluster = new TestCluster(server, FOUR)) {
            cluster.bootstrap(FOUR);
            Secret funding = cluster.find(Secret.class, "testnet-funding").orElseThrow();
            cluster.client.resource(funding).delete();
            cluster.client.resource(withKey(funding, MasternodeKey.generate())).create();
            scaleGold(cluster, 3);

            assertThat(cluster.awaitCondition("Scaled", "CollateralMissing").getMessage())
                    .contains("gold-2 joins", "coins at TIME0", "100000 TIME");
            assertThat(cluster.nodes.members()).isEqualTo(4);

            cluster.client.secrets().resource(withKey(funding, FundingSecret.key(funding))).update();
            awaitMembers(cluster, 5);
        }
    }

    private static Secret withKey(Secret funding, MasternodeKey key) {
        return new SecretBuilder(funding)
                .editMetadata()
                .withResourceVersion(null)
                .withUid(null)
                .endMetadata()
                .withData(Map.of())
                .withStringData(Map.of(Names.KEY_ENTRY, key.pem()))
                .build();
    }

    @Test
    void removedPoolIsDeregisteredAndKeepsItsRetainedVolume(ApiServer.Running server) {
        String silver = "  - {name: silver, tier: Silver}\n";
        String kept = FOUR.replace(silver, "  - {name: silver, tier: Silver, storage: {reclaim: Retain}}\n");
        try (TestCluster cluster = new TestCluster(server, kept)) {
            cluster.bootstrap(kept);

            cluster.apply(FOUR.replace(silver, ""), Behaviour.GOOD);
            awaitMembers(cluster, 3);
            cluster.awaitTrue("no StatefulSet", () -> cluster.find(StatefulSet.class, "testnet-silver-0").isEmpty());

            assertThat(cluster.find(PersistentVolumeClaim.class, "data-testnet-silver-0-0")).isPresent();
            assertThat(cluster.find(Secret.class, "testnet-silver-0-key")).isPresent();
        }
    }

    /**
     * The removal of two voters is unconfirmed, so the masternode of the dropped pool stays and is part of the rollout.
     */
    @Test
    void aSpecReturnsToARevisionFromBeforeAPoolThatStillRuns(ApiServer.Running server) {
        try (TestCluster cluster = new TestCluster(server, FOUR)) {
            cluster.bootstrap(FOUR);
            Optional<String> first = revision(cluster.status());
            cluster.apply(FOUR.replace(GOLD, GOLD + "\n  - {name: extra, tier: Free}"), Behaviour.GOOD);
            awaitMembers(cluster, 5);
            cluster.awaitCondition("Scaled", "AsExpected");
            List<String> pods = cluster.podIds();

            cluster.apply(FOUR.replace(GOLD, GOLD.replace("2}", "1}")), Behaviour.GOOD);

            cluster.awaitCondition("Scaled", "Unconfirmed");
            cluster.await("at its first revision", status -> revision(status).equals(first));
            assertThat(cluster.podIds()).isEqualTo(pods);
            assertThat(cluster.eventReasons()).doesNotContain("RevisionMissing");
        }
    }

    private static Optional<String> revision(TimeNetworkStatus status) {
        return Optional.ofNullable(status.stable()).map(StableRevision::revision);
    }

    static void scaleGold(TestCluster cluster, int replicas) {
        cluster.apply(FOUR.replace(GOLD, GOLD.replace("2}", replicas + "}")), Behaviour.GOOD);
    }

    static void awaitMembers(TestCluster cluster, int members) {
        cluster.await(members + " masternodes", status -> members(status) == members);
    }

    private static int members(TimeNetworkStatus status) {
        return Optional.ofNullable(status.chain()).map(ChainStatus::members).orElse(0);
    }

    private static <T extends HasMetadata> List<String> names(TestCluster cluster, Class<T> kind) {
        return cluster.all(kind).stream().map(one -> one.getMetadata().getName()).sorted().toList();
    }

    private static int leastPods(TestCluster cluster) {
        return cluster.find(PodDisruptionBudget.class, "testnet").orElseThrow().getSpec().getMinAvailable().getIntVal();
    }

    private static String peers(TestCluster cluster) {
        return cluster.find(ConfigMap.class, "testnet-peers").orElseThrow().getData().toString();
    }
}

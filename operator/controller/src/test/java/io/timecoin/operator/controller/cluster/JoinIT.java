package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A network that joins another owner's chain, whose masternodes have the same names. */
@ExtendWith(ApiServer.class)
class JoinIT {
    @Test
    void joiningNetworkFetchesTheGenesisAndRetainsItsKeys(ApiServer.Running server) {
        Genesis genesis = genesisOfOthers();
        Names names = new Names("testnet");
        String funding = names.fundingSecret();
        String yaml =
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet}
                spec:
                  image: time-node:1.0.0
                  chain:
                    network: Testnet
                    join: {genesisHash: %s, trusted: {height: 3, hash: %s}}
                  peers: [{address: "seed.example:24100"}]
                  masternodes:
                  - {name: watch, tier: None}
                  rollout:
                    progressDeadline: 1m
                    gates: {interval: 500ms, samples: 2, handshakes: {stableFor: 500ms}, blocks: {minAdvance: 1}}
                """
                        .formatted(genesis.hash(), "5f2b".repeat(16));
        ScriptedNodes nodes = new ScriptedNodes(Duration.ofSeconds(1));
        for (Member other : genesis.members()) {
            nodes.add(other.name(), "gold", Tier.FREE);
            nodes.start(other.name(), "theirs");
        }
        nodes.begin(genesis);
        try (TestCluster cluster = new TestCluster(server, yaml, _ -> server.client(), nodes)) {
            cluster.apply(yaml, Behaviour.GOOD);

            TimeNetworkStatus status = cluster.await("the first rollout", TestCluster::isComplete);

            assertThat(Optional.ofNullable(status.chain()).orElseThrow().members()).isEqualTo(4);
            cluster.awaitTrue("the genesis", () -> kept(cluster) != null);
            assertThat(Genesis.parse(kept(cluster).getData().getOrDefault("genesis.json", "")).hash())
                    .isEqualTo(genesis.hash());
            cluster.awaitCondition("Ready", "AsExpected");
            cluster.awaitCondition("Scaled", "AsExpected");
            assertThat(cluster.find(Secret.class, funding)).isEmpty();

            cluster.apply(yaml.replace("tier: None}", "tier: None}\n  - {name: bronze, tier: Bronze}"), Behaviour.GOOD);

            cluster.awaitTrue("a key to send coins to", () -> cluster.find(Secret.class, funding).isPresent());

            String volume = names.claim("bronze-0");
            cluster.awaitTrue("its volume", () -> cluster.find(PersistentVolumeClaim.class, volume).isPresent());
            cluster.deleteNetwork();
            cluster.awaitTrue(
                    "only what the chain may need",
                    () ->
                            cluster.versions()
                                    .keySet()
                                    .equals(
                                            Set.of(
                                                    "ConfigMap/" + names.genesis(),
                                                    "Secret/" + funding,
                                                    "Secret/" + names.rpcClientSecret(),
                                                    "Secret/" + names.keySecret("watch-0"),
                                                    "Secret/" + names.keySecret("bronze-0"),
                                                    "PersistentVolumeClaim/" + volume)));
        }
    }

    private static ConfigMap kept(TestCluster cluster) {
        return cluster.client
                .configMaps()
                .inNamespace(cluster.namespace())
                .withName(new Names("testnet").genesis())
                .get();
    }

    private static Genesis genesisOfOthers() {
        List<Member> members =
                IntStream.range(0, 4)
                        .mapToObj(number -> {
                            MasternodeKey key = MasternodeKey.generate();
                            return new Member(
                                    key.publicKey(),
                                    MasternodeTier.FREE,
                                    Address.of(key.publicKey(), NetworkType.TESTNET).toString(),
                                    "gold-" + number);
                        })
                        .toList();
        return new Genesis(
                "others",
                NetworkType.TESTNET,
                1,
                1_790_000_000L,
                AdmissionRule.FREE,
                RuleSet.NEWEST,
                members,
                List.of());
    }
}

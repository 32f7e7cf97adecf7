package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.JoinLine;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Timenet;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One chain is joined by an owner in a second namespace who has only its join string. */
@OnCluster(ClusterLayout.ONE_NODE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(5)
class MembershipIT {
    private static final String SERVICES = "  p2p: {service: {type: NodePort, perMasternode: true}}\n";
    private static final Pattern ADDRESS = Pattern.compile("TIME0\\w+");

    private final TestNetwork first;
    private final TestNetwork second;
    private final Timenet timenet;

    MembershipIT(TestCluster cluster, @TempDir Path folder) {
        first = new TestNetwork(cluster);
        second = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @BeforeAll
    void bringUp() {
        first.apply(first.yaml("Delete") + SERVICES);
        first.awaitComplete();
    }

    @AfterAll
    void remove() {
        second.remove();
        first.remove();
    }

    @Test
    void theSecondJoinsByTheAddressesOfServicesAndBothAreUpgradedAndDrainedAtOnce() {
        second.apply(
                joining(line(first.await("offered outside", status -> line(status).isPresent())).orElseThrow())
                        + SERVICES);
        String funds =
                wantsCoinsAt(second.await("asking for coins", status -> wantsCoinsAt(status).isPresent()))
                        .orElseThrow();
        String guest = requireNonNull(second.status().members().getFirst().nodeId());
        timenet.run(first.withOptions("endorse", guest)).succeeded();
        timenet.run(first.withOptions("faucet", funds, "10")).succeeded();
        second.await(
                "seated",
                status -> status.scaling() == null && status.chain() != null && status.chain().members() == 5);

        second.evict("free-0");
        first.evict("gold-0");
        first.upgradeTo(Images.NEXT_NODE);
        second.upgradeTo(Images.NEXT_NODE);

        assertThat(first.awaitComplete().version()).isEqualTo("1.8.1");
        assertThat(second.awaitComplete().version()).isEqualTo("1.8.1");
        Eventually.await(
                "a connection with each masternode of the first owner",
                () -> second.node("free-0").filter(node -> node.peers().size() == 4).isPresent());
        first.assertOneHash();
    }

    /** The join string, once it contains no cluster-internal addresses. */
    private static Optional<JoinLine> line(TimeNetworkStatus status) {
        return Optional.ofNullable(status.chain())
                .map(ChainStatus::join)
                .map(JoinLine::parse)
                .filter(line -> line.addresses().stream().noneMatch(address -> address.contains(".svc:")));
    }

    private static Optional<String> wantsCoinsAt(TimeNetworkStatus status) {
        return status.conditions().stream()
                .filter(condition -> condition.getType().equals("Scaled"))
                .flatMap(condition -> ADDRESS.matcher(condition.getMessage()).results())
                .map(MatchResult::group)
                .findFirst();
    }

    private String joining(JoinLine line) {
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {name: testnet, namespace: %s}
        spec:
          image: time-node:1.8.0
          chain:
            network: Testnet
            join: {genesisHash: "%s", trusted: {height: %d, hash: "%s"}}
          peers: [{address: "%s"}]
          masternodes: [{name: free, tier: Free}]
          rollout:
            gates: {handshakes: {stableFor: 4s}}
        """
                .formatted(
                        second.namespace(),
                        line.genesisHash(),
                        line.height(),
                        line.hash(),
                        line.addresses().getFirst());
    }
}

package io.timecoin.operator.controller.resources;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.ChainNetwork;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The network's NetworkPolicy admits the clients that its Services are exposed to. */
class NetworkPoliciesTest {
    @ParameterizedTest
    @ValueSource(strings = {"NodePort", "LoadBalancer"})
    void externalRpcServiceAllowsAllSources(String type) {
        assertThat(rpcCallers("{type: %s}".formatted(type))).isEmpty();
    }

    @Test
    void loadBalancerAllowsOnlyItsSourceRangesAndPreservesClientAddresses() {
        String service = "{type: LoadBalancer, loadBalancerSourceRanges: [203.0.113.0/24, 2001:db8::/32]}";

        List<NetworkPolicyPeer> callers = rpcCallers(service);

        assertThat(callers.getFirst().getNamespaceSelector()).isNotNull();
        assertThat(callers.subList(1, callers.size()))
                .extracting(caller -> caller.getIpBlock().getCidr())
                .containsExactly("203.0.113.0/24", "2001:db8::/32");
        assertThat(Services.rpc(network(service), network(service).getSpec().rpc().service()).getSpec())
                .satisfies(spec -> {
                    assertThat(spec.getLoadBalancerSourceRanges()).containsExactly("203.0.113.0/24", "2001:db8::/32");
                    assertThat(spec.getExternalTrafficPolicy()).isEqualTo("Local");
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    type: NodePort                      | p2pFrom: [{podSelector: {}}, {ipBlock: {cidr: 203.0.113.0/24}}] | Local
                    type: NodePort, perMasternode: true | p2pFrom: [{ipBlock: {cidr: 203.0.113.0/24}}]                    | Local
                    type: LoadBalancer                  | p2pFrom: [{ipBlock: {cidr: 203.0.113.0/24}}]                    | Local
                    type: NodePort                      | p2pFrom: [{podSelector: {}}]                                    |
                    type: NodePort                      | enabled: false, p2pFrom: [{ipBlock: {cidr: 203.0.113.0/24}}]    |
                    """)
    void aPolicyThatAdmitsPeersByAddressSeesTheirAddresses(String service, String policy, String trafficPolicy) {
        TimeNetwork network =
                network(ChainNetwork.TESTNET, "p2p: {service: {%s}}\n  networkPolicy: {%s}".formatted(service, policy));
        MasternodeIdentity masternode =
                new MasternodeIdentity("gold-0", "gold", Tier.GOLD, MasternodeKey.generate().publicKey());

        assertThat(Services.externalPeers(network, List.of(masternode)))
                .extracting(exposed -> exposed.getSpec().getExternalTrafficPolicy())
                .containsExactly(trafficPolicy);
    }

    @Test
    void clusterIpRpcServiceAllowsOnlyPods() {
        assertThat(rpcCallers("{type: ClusterIP}"))
                .hasSize(1)
                .allSatisfy(caller -> assertThat(caller.getNamespaceSelector()).isNotNull());
    }

    /** OVN-Kubernetes admits nothing for a rule that has only named ports. */
    @ParameterizedTest
    @EnumSource
    void portsAreTheNumbersThatTheNodesListenOn(ChainNetwork chain) {
        TimeNetwork network = network(chain, "");
        PodTemplateSpec pool = RevisionContent.of(network).pools().sequencedValues().getFirst();

        assertThat(NetworkPolicies.of(network, true).orElseThrow().getSpec().getIngress())
                .flatExtracting(NetworkPolicyIngressRule::getPorts)
                .map(port -> port.getPort().getValue())
                .containsExactlyInAnyOrderElementsOf(
                        pool.getSpec().getContainers().getFirst().getPorts().stream()
                                .map(ContainerPort::getContainerPort)
                                .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    console: {}                                                                          | own
                    backup: {schedule: "@daily", claimName: backups}                                     | own backups
                    rpc: {service: {type: NodePort}}                                                     | own
                    peers: [{address: "seed.example:24100"}]                                             | anyone
                    p2p: {service: {type: NodePort}}                                                     | anyone
                    p2p: {service: {perMasternode: true}}                                                | anyone
                    p2p: {service: {type: LoadBalancer}}                                                 | anyone
                    p2p: {service: {type: LoadBalancer, loadBalancerSourceRanges: [203.0.113.0/24]}}     | own 203.0.113.0/24
                    """)
    void theP2pPortOfANewNetworkIsOpenAsFarAsTheSpecInvitesPeers(String fields, String admitted) {
        assertThat(p2pCallers(fields, true)).isEqualTo(admitted);
        assertThat(p2pCallers(fields, false)).as("of an earlier network").isEqualTo("anyone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void p2pFromReplacesTheDefaultOfAnyNetwork(boolean isStrict) {
        String fields =
                "networkPolicy: {p2pFrom: [{ipBlock: {cidr: 198.51.100.7/32}}]}\n  p2p: {service: {type: NodePort}}";

        assertThat(p2pCallers(fields, isStrict)).isEqualTo("own 198.51.100.7/32");
    }

    private static String p2pCallers(String fields, boolean isStrict) {
        TimeNetwork network = network(ChainNetwork.TESTNET, fields);
        List<NetworkPolicyPeer> peers =
                NetworkPolicies.of(network, isStrict).orElseThrow().getSpec().getIngress().stream()
                        .filter(rule -> !isForRpc(rule))
                        .flatMap(rule -> rule.getFrom().stream())
                        .toList();
        return peers.isEmpty()
                ? "anyone"
                : peers.stream().map(NetworkPoliciesTest::describe).collect(Collectors.joining(" "));
    }

    private static String describe(NetworkPolicyPeer peer) {
        if (peer.getIpBlock() != null) {
            return peer.getIpBlock().getCidr();
        }
        assertThat(peer.getNamespaceSelector()).isNull();
        return requireNonNull(
                Map.of(Map.of(Labels.NETWORK, "testnet"), "own", Map.of(Labels.BACKUP_OF, "testnet"), "backups")
                        .get(peer.getPodSelector().getMatchLabels()));
    }

    private static List<NetworkPolicyPeer> rpcCallers(String service) {
        return NetworkPolicies.of(network(service), true).orElseThrow().getSpec().getIngress().stream()
                .filter(NetworkPoliciesTest::isForRpc)
                .findFirst()
                .orElseThrow()
                .getFrom();
    }

    private static boolean isForRpc(NetworkPolicyIngressRule rule) {
        return rule.getPorts().stream().anyMatch(port -> port.getPort().getIntVal() == 24101);
    }

    private static TimeNetwork network(String service) {
        return network(ChainNetwork.TESTNET, "rpc: {service: %s}".formatted(service));
    }

    private static TimeNetwork network(ChainNetwork chain, String fields) {
        return TimeNetworkCodec.parse(
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet, namespace: chain, uid: 1f1e}
                spec:
                  image: time-node:1.0.0
                  chain: {network: %s}
                  masternodes: [{name: gold, tier: Gold, replicas: 3}]
                  %s
                """
                        .formatted(TimeNetworkCodec.text(chain), fields));
    }
}

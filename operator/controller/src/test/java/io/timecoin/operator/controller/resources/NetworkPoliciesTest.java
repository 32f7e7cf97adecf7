package io.timecoin.operator.controller.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.ChainNetwork;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
        assertThat(Services.rpc(network(service)).getSpec())
                .satisfies(spec -> {
                    assertThat(spec.getLoadBalancerSourceRanges()).containsExactly("203.0.113.0/24", "2001:db8::/32");
                    assertThat(spec.getExternalTrafficPolicy()).isEqualTo("Local");
                });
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
        TimeNetwork network = network(chain, "{}");
        PodTemplateSpec pool = RevisionContent.of(network).pools().sequencedValues().getFirst();

        assertThat(NetworkPolicies.of(network).orElseThrow().getSpec().getIngress())
                .flatExtracting(NetworkPolicyIngressRule::getPorts)
                .map(port -> port.getPort().getValue())
                .containsExactlyInAnyOrderElementsOf(
                        pool.getSpec().getContainers().getFirst().getPorts().stream()
                                .map(ContainerPort::getContainerPort)
                                .toList());
    }

    private static List<NetworkPolicyPeer> rpcCallers(String service) {
        return NetworkPolicies.of(network(service)).orElseThrow().getSpec().getIngress().stream()
                .filter(NetworkPoliciesTest::isForRpc)
                .findFirst()
                .orElseThrow()
                .getFrom();
    }

    private static boolean isForRpc(NetworkPolicyIngressRule rule) {
        return rule.getPorts().stream().anyMatch(port -> port.getPort().getIntVal() == 24101);
    }

    private static TimeNetwork network(String service) {
        return network(ChainNetwork.TESTNET, service);
    }

    private static TimeNetwork network(ChainNetwork chain, String service) {
        return TimeNetworkCodec.parse(
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet, namespace: chain, uid: 1f1e}
                spec:
                  image: time-node:1.0.0
                  chain: {network: %s}
                  masternodes: [{name: gold, tier: Gold, replicas: 3}]
                  rpc: {service: %s}
                """
                        .formatted(TimeNetworkCodec.text(chain), service));
    }
}

package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.ServiceSpec;
import io.timecoin.crds.v1alpha1.spec.ServiceType;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the NetworkPolicy. The P2P port is open to all. The RPC port is open to the cluster's Pods, and to external
 * clients as far as its Service is exposed.
 */
public final class NetworkPolicies {
    private NetworkPolicies() {}

    /** Returns the policy, if the spec enables it. */
    public static Optional<NetworkPolicy> of(TimeNetwork network) {
        if (!network.getSpec().networkPolicy().enabled()) {
            return Optional.empty();
        }
        String name = network.getMetadata().getName();
        // By number, because OVN-Kubernetes (OpenShift) does not support named ports.
        Ports ports = Ports.of(network.getSpec().chain().network());
        return Optional.of(
                new NetworkPolicyBuilder()
                        .withMetadata(Metadata.owned(network, name))
                        .withNewSpec()
                        .withNewPodSelector()
                        .withMatchLabels(Labels.selectingPods(name))
                        .endPodSelector()
                        .withPolicyTypes("Ingress")
                        .addNewIngress()
                        .addNewPort()
                        .withProtocol("TCP")
                        .withPort(new IntOrString(ports.p2p()))
                        .endPort()
                        .endIngress()
                        .addNewIngress()
                        .withFrom(rpcSources(network.getSpec().rpc().service()))
                        .addNewPort()
                        .withProtocol("TCP")
                        .withPort(new IntOrString(ports.rpc()))
                        .endPort()
                        .endIngress()
                        .endSpec()
                        .build());
    }

    /** Returns the sources allowed on the RPC port; an empty list allows all. */
    private static List<NetworkPolicyPeer> rpcSources(ServiceSpec service) {
        boolean everyone = service.type() != ServiceType.CLUSTER_IP && service.loadBalancerSourceRanges().isEmpty();
        if (everyone) {
            return List.of();
        }
        List<NetworkPolicyPeer> callers = new ArrayList<>();
        callers.add(new NetworkPolicyPeerBuilder().withNewNamespaceSelector().endNamespaceSelector().build());
        service.loadBalancerSourceRanges().stream()
                .map(range -> new NetworkPolicyPeerBuilder().withNewIpBlock().withCidr(range).endIpBlock().build())
                .forEach(callers::add);
        return callers;
    }
}

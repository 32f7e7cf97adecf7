package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.ServiceSpec;
import io.timecoin.crds.v1alpha1.spec.ServiceType;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the NetworkPolicy. The P2P port is open to the network's own Pods, and to others as far as the spec invites
 * them. The RPC port is open to the cluster's Pods, and to external clients as far as its Service is exposed.
 */
public final class NetworkPolicies {
    private NetworkPolicies() {}

    /**
     * Returns the policy, if the spec enables it.
     *
     * @param isStrict false for a network that was created with a P2P port that is open to all, and may have peers that
     *     its spec does not show
     */
    public static Optional<NetworkPolicy> of(TimeNetwork network, boolean isStrict) {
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
                        .withFrom(p2pSources(network, isStrict))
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

    /** Returns the sources allowed on the P2P port; an empty list allows all. */
    private static List<NetworkPolicyPeer> p2pSources(TimeNetwork network, boolean isStrict) {
        TimeNetworkSpec spec = network.getSpec();
        ServiceSpec service = spec.p2p().service();
        boolean invitesPeers =
                service.type() != ServiceType.CLUSTER_IP || service.perMasternode() || !spec.peers().isEmpty();
        boolean isOpenByDefault = !isStrict || (invitesPeers && service.loadBalancerSourceRanges().isEmpty());
        if (isOpenByDefault && spec.networkPolicy().p2pFrom().isEmpty()) {
            return List.of();
        }
        String name = network.getMetadata().getName();
        List<NetworkPolicyPeer> peers = new ArrayList<>();
        peers.add(pods(Labels.selectingPods(name)));
        if (spec.backup() != null) {
            peers.add(pods(Map.of(Labels.BACKUP_OF, name)));
        }
        peers.addAll(sourceRanges(service));
        peers.addAll(spec.networkPolicy().p2pFrom());
        return List.copyOf(peers);
    }

    private static NetworkPolicyPeer pods(Map<String, String> labels) {
        return new NetworkPolicyPeerBuilder().withNewPodSelector().withMatchLabels(labels).endPodSelector().build();
    }

    /** Returns the sources allowed on the RPC port; an empty list allows all. */
    private static List<NetworkPolicyPeer> rpcSources(ServiceSpec service) {
        boolean everyone = service.type() != ServiceType.CLUSTER_IP && service.loadBalancerSourceRanges().isEmpty();
        if (everyone) {
            return List.of();
        }
        List<NetworkPolicyPeer> callers = new ArrayList<>();
        callers.add(new NetworkPolicyPeerBuilder().withNewNamespaceSelector().endNamespaceSelector().build());
        callers.addAll(sourceRanges(service));
        return List.copyOf(callers);
    }

    private static List<NetworkPolicyPeer> sourceRanges(ServiceSpec service) {
        return service.loadBalancerSourceRanges().stream()
                .map(range -> new NetworkPolicyPeerBuilder().withNewIpBlock().withCidr(range).endIpBlock().build())
                .toList();
    }
}

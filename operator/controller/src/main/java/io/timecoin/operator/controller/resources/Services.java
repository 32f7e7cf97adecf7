package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.NetworkPolicySpec;
import io.timecoin.crds.v1alpha1.spec.ServiceSpec;
import io.timecoin.crds.v1alpha1.spec.ServiceType;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Optional;

/** Builds the Services of a network. */
public final class Services {
    /** The {@code externalTrafficPolicy} that preserves the client's source IP. */
    private static final String PRESERVE_SOURCE_IP = "Local";

    private Services() {}

    /** Builds the headless Service. It publishes unready Pods, which become ready by connecting to each other. */
    public static Service peers(TimeNetwork network) {
        Names names = Names.of(network);
        return new ServiceBuilder()
                .withMetadata(Metadata.owned(network, names.peerService()))
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(Labels.selectingPods(names.network()))
                .withPorts(port(Ports.P2P, ports(network).p2p()))
                .endSpec()
                .build();
    }

    /** Builds the Service for JSON-RPC, status and metrics, which routes to synced nodes. */
    public static Service rpc(TimeNetwork network, ServiceSpec wanted) {
        return exposed(network, Names.of(network).rpcService(), wanted, port(Names.RPC_PORT, ports(network).rpc()));
    }

    /**
     * Builds the RPC Service for nodes of tier None, if the spec has such a pool: its clients put no load on
     * masternodes. Its port has a distinct name, or the ServiceMonitor would scrape these nodes twice.
     */
    public static Optional<Service> rpcOnly(TimeNetwork network) {
        if (network.getSpec().masternodes().stream().noneMatch(pool -> pool.tier() == Tier.NONE)) {
            return Optional.empty();
        }
        Names names = Names.of(network);
        ServicePort port = port(Names.RPC_PORT, ports(network).rpc());
        port.setName("rpc-only");
        Service service = exposed(network, names.rpcOnlyService(), ServiceSpec.DEFAULT, port);
        service.getSpec().getSelector().put(Labels.TIER, Labels.text(Tier.NONE));
        return Optional.of(service);
    }

    /**
     * Builds the Services that expose the P2P port, if the spec asks for them. Like {@link #peers}, they route to
     * unready masternodes, which may need external peers for a quorum.
     */
    public static List<Service> externalPeers(TimeNetwork network, List<MasternodeIdentity> masternodes) {
        Names names = Names.of(network);
        ServiceSpec wanted = network.getSpec().p2p().service();
        if (wanted.perMasternode()) {
            return masternodes.stream().map(one -> forMasternode(network, names, one.name())).toList();
        }
        return wanted.type() == ServiceType.CLUSTER_IP
                ? List.of()
                : List.of(forPeers(network, names.externalPeerService()));
    }

    /** Whether a live Service is one that {@link #externalPeers} builds. */
    public static boolean isForExternalPeers(Service service, Names names) {
        String name =
                Labels.find(service, Labels.MASTERNODE).map(names::ownPeerService).orElse(names.externalPeerService());
        return service.getMetadata().getName().equals(name);
    }

    private static Service forMasternode(TimeNetwork network, Names names, String masternode) {
        return forPeers(network, names.ownPeerService(masternode))
                .edit()
                .editMetadata()
                .addToLabels(Labels.MASTERNODE, masternode)
                .endMetadata()
                .editSpec()
                .addToSelector(Labels.MASTERNODE, masternode)
                .endSpec()
                .build();
    }

    private static Service forPeers(TimeNetwork network, String name) {
        ServiceSpec wanted = network.getSpec().p2p().service();
        Service service = exposed(network, name, wanted, port(Ports.P2P, ports(network).p2p()));
        service.getSpec().setPublishNotReadyAddresses(true);
        if (wanted.type() == ServiceType.LOAD_BALANCER
                || (wanted.type() == ServiceType.NODE_PORT && (wanted.perMasternode() || admitsByAddress(network)))) {
            // Behind SNAT, a ban of one peer would ban all, and a NetworkPolicy would see the addresses of hosts.
            service.getSpec().setExternalTrafficPolicy(PRESERVE_SOURCE_IP);
        }
        return service;
    }

    private static boolean admitsByAddress(TimeNetwork network) {
        NetworkPolicySpec policy = network.getSpec().networkPolicy();
        return policy.enabled() && policy.p2pFrom().stream().anyMatch(source -> source.getIpBlock() != null);
    }

    private static Service exposed(TimeNetwork network, String name, ServiceSpec wanted, ServicePort port) {

        return new ServiceBuilder()
                .withMetadata(Metadata.owned(network, name))
                .editMetadata()
                .withAnnotations(wanted.annotations())
                .endMetadata()
                .withNewSpec()
                .withType(TimeNetworkCodec.text(wanted.type()))
                .withSelector(Labels.selectingPods(network.getMetadata().getName()))
                .withPorts(port)
                .withLoadBalancerSourceRanges(wanted.loadBalancerSourceRanges())
                .withExternalTrafficPolicy(wanted.loadBalancerSourceRanges().isEmpty() ? null : PRESERVE_SOURCE_IP)
                .endSpec()
                .build();
    }

    private static ServicePort port(String name, int port) {
        return new ServicePortBuilder()
                .withName(name)
                .withProtocol("TCP")
                .withPort(port)
                .withTargetPort(new IntOrString(name))
                .build();
    }

    private static Ports ports(TimeNetwork network) {
        return Ports.of(network.getSpec().chain().network());
    }
}

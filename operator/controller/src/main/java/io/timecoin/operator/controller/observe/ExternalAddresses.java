package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.operator.controller.resources.MasternodeIdentity;
import io.timecoin.operator.platform.PeerList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves the external addresses that masternodes advertise, from their per-masternode Services. */
public record ExternalAddresses(ClusterView cluster, Hosts hosts) {
    /** Returns an entry for each masternode that has an address yet. */
    public List<PeerList.Entry> of(List<MasternodeIdentity> masternodes) {
        List<PeerList.Entry> entries = new ArrayList<>();
        for (MasternodeIdentity one : masternodes) {
            cluster.find(Service.class, cluster.names().ownPeerService(one.name()))
                    .flatMap(service -> address(service, one.name()))
                    .map(address -> new PeerList.Entry(one.name(), one.key(), address.toString()))
                    .ifPresent(entries::add);
        }
        return entries;
    }

    private Optional<PeerAddress> address(Service service, String masternode) {
        ServicePort port = service.getSpec().getPorts().getFirst();
        return switch (service.getSpec().getType()) {
            case "LoadBalancer" -> balancer(service).map(host -> new PeerAddress(host, port.getPort()));
            case "NodePort" -> host(masternode).map(host -> new PeerAddress(host, port.getNodePort()));
            default -> Optional.of(new PeerAddress(service.getSpec().getClusterIP(), port.getPort()));
        };
    }

    /** Prefers the load balancer's host name, which outlives its IP addresses. */
    private static Optional<String> balancer(Service service) {
        return Optional.ofNullable(service.getStatus()).map(ServiceStatus::getLoadBalancer).stream()
                .flatMap(balancer -> balancer.getIngress().stream())
                .flatMap(ingress -> Stream.of(ingress.getHostname(), ingress.getIp()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** With {@code externalTrafficPolicy: Local}, a NodePort is reachable only on the Pod's own host. */
    private Optional<String> host(String masternode) {
        Optional<Pod> pod = cluster.pod(masternode);
        return pod.map(PodStatusView::new)
                .flatMap(PodStatusView::host)
                .flatMap(hosts::externalAddress)
                .or(() -> pod.map(Pod::getStatus).map(PodStatus::getHostIP));
    }
}

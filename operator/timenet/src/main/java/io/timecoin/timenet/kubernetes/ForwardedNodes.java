package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import io.timecoin.timenet.platform.RunningNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reaches a network's nodes on Kubernetes through port forwards, which stay open until this is closed. A Pod that is
 * recreated with the same name remains reachable at the same port.
 */
final class ForwardedNodes implements RunningNodes {

    private final KubernetesClient client;
    private final String namespace;
    private final Names names;
    private final List<LocalPortForward> forwards = new ArrayList<>();

    ForwardedNodes(KubernetesClient client, String namespace, String network) {
        this.client = client;
        this.namespace = namespace;
        this.names = new Names(network);
    }

    @Override
    public List<NodeAccess> access() {
        return access(pod -> "Running".equals(pod.getStatus().getPhase()));
    }

    /** Returns the nodes in Pod name order. A node whose key Secret is missing has no token. */
    List<NodeAccess> access(Predicate<Pod> wanted) {
        return client
                .pods()
                .inNamespace(namespace)
                .withLabel(Labels.NETWORK, names.network())
                .list()
                .getItems()
                .stream()
                .filter(wanted)
                .flatMap(pod ->
                        Labels.find(pod, Labels.MASTERNODE).map(name -> access(pod, name)).stream())
                .toList();
    }

    private NodeAccess access(Pod pod, String masternode) {
        Secret keys =
                client.secrets().inNamespace(namespace).withName(names.keySecret(masternode)).get();
        return new NodeAccess(
                URI.create("http://127.0.0.1:" + forward(pod).getLocalPort()),
                Optional.ofNullable(keys)
                        .flatMap(found -> SecretEntries.find(found, Names.RPC_TOKEN_ENTRY)));
    }

    private LocalPortForward forward(Pod pod) {
        int port =
                pod.getSpec().getContainers().stream()
                        .flatMap(container -> container.getPorts().stream())
                        .filter(offered -> Names.RPC_PORT.equals(offered.getName()))
                        .findFirst()
                        .orElseThrow(() ->
                                CommandException.failed(
                                        pod.getMetadata().getName() + " offers no RPC port"))
                        .getContainerPort();
        LocalPortForward forward =
                client.pods()
                        .inNamespace(namespace)
                        .withName(pod.getMetadata().getName())
                        .portForward(port, InetAddress.getLoopbackAddress(), 0);
        forwards.add(forward);
        return forward;
    }

    @Override
    public void close() {
        for (LocalPortForward forward : forwards) {
            try {
                forward.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

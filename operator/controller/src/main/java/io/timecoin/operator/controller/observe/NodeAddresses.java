package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.util.Optional;

/** Resolves the RPC address of a node's Pod. */
@FunctionalInterface
public interface NodeAddresses {
    /** The address of a Pod, once it has one. */
    Optional<URI> of(Pod pod, int rpcPort);

    /** Resolves to the Pod IP, for use inside the cluster. */
    static NodeAddresses ofPods() {
        return (pod, rpcPort) ->
                Optional.ofNullable(pod.getStatus())
                        .map(status -> status.getPodIP())
                        .map(address -> address.contains(":") ? "[" + address + "]" : address)
                        .map(host -> URI.create("http://" + host + ":" + rpcPort));
    }
}

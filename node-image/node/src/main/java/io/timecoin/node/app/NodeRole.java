package io.timecoin.node.app;

import java.util.Map;

/** Where and why a node runs, as far as that changes what it does. */
enum NodeRole {
    /** On a host, or in a container that people run themselves. */
    STANDALONE,
    /**
     * In a Pod of the operator. A sidecar may deliver anybody's requests from loopback, and a Service still sends calls for a
     * moment after the Pod was told to stop.
     */
    POD,
    /** As a {@link ChainMirror}. */
    MIRROR;

    /** Goes by what the operator of every release sets, because older nodes would refuse a new setting. */
    static NodeRole of(NodeConfig config, Map<String, String> environment) {
        boolean inPod =
                environment.containsKey("KUBERNETES_SERVICE_HOST")
                        && environment.containsKey("POD_NAME");
        return inPod && config.rpc().tokenFile().isPresent() ? POD : STANDALONE;
    }
}

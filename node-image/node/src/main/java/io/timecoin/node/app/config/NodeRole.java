package io.timecoin.node.app.config;

import java.util.Map;

/** The context in which a node runs, where it affects behaviour. */
public enum NodeRole {
    /** On a host, or in a container that the operator does not manage. */
    STANDALONE,
    /** In an operator-managed Pod. A Service keeps routing calls briefly after the Pod starts terminating. */
    POD,
    /** As a {@code ChainMirror}. */
    MIRROR;

    /** Infers the role from what every operator release sets, because older nodes would reject a new setting. */
    static NodeRole of(NodeConfig config, Map<String, String> environment) {
        boolean inPod = environment.containsKey("KUBERNETES_SERVICE_HOST") && environment.containsKey("POD_NAME");
        return inPod && config.rpc().tokenFile().isPresent() ? POD : STANDALONE;
    }
}

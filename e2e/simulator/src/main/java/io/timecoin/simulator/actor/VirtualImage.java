package io.timecoin.simulator.actor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.simulator.network.SoftwareFault;
import java.util.Optional;

/**
 * Represents a node image in a simulated rollout: the current core, optionally with a fault.
 *
 * @param version the image tag, which its nodes report
 * @param newestRules the newest rule set that its nodes claim to know
 */
public record VirtualImage(String version, RuleSet newestRules, Optional<SoftwareFault> fault) {
    public static VirtualImage healthy(String version) {
        return new VirtualImage(version, RuleSet.NEWEST, Optional.empty());
    }

    public static VirtualImage faulty(String version, SoftwareFault fault) {
        return new VirtualImage(version, RuleSet.NEWEST, Optional.of(fault));
    }

    public String reference() {
        return "time-node:" + version;
    }

    /** The body of {@code GET /status}. */
    String statusJson(NodeStatus status) {
        ObjectNode json = (ObjectNode) StatusCodec.toTree(status);
        json.withObject("/rules")
                .put("known", newestRules.number())
                .put("inForce", Math.min(status.rules().inForce(), newestRules.number()));
        return json.toString();
    }
}

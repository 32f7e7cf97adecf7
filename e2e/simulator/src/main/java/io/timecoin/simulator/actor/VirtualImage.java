package io.timecoin.simulator.actor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.simulator.network.SoftwareFault;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Represents a node image in a simulated rollout: the current core, optionally with a fault.
 *
 * @param version the image tag, which its nodes report
 */
public record VirtualImage(String version, Build build, Optional<SoftwareFault> fault) {

    /** Earlier builds are imitated as far as a rollout can observe them. */
    public enum Build {
        CURRENT,
        /** Commit 7bb9fdc5: it reports the last vote as the last heartbeat, and a peer's probe as a payment. */
        LATE_1_0,
        /** Commit a6201c6: in addition, it reports neither approvals nor rules. */
        EARLY_1_0
    }

    public static VirtualImage healthy(String version) {
        return new VirtualImage(version, Build.CURRENT, Optional.empty());
    }

    public static VirtualImage faulty(String version, SoftwareFault fault) {
        return new VirtualImage(version, Build.CURRENT, Optional.of(fault));
    }

    public static VirtualImage firstRelease(Build build) {
        return new VirtualImage("1.0.0", build, Optional.of(SoftwareFault.FIRST_RELEASE));
    }

    public String reference() {
        return "time-node:" + version;
    }

    /** The body of {@code GET /status}. */
    String statusJson(NodeStatus status, Genesis genesis) {
        ObjectNode json = (ObjectNode) StatusCodec.toTree(status);
        if (build != Build.CURRENT) {
            json.remove("earlyBlocks");
            json.withObject("/payments").remove("probes");
            json.at("/consensus/members").forEach(member -> asFirstRelease((ObjectNode) member, status, genesis));
        }
        if (build == Build.EARLY_1_0) {
            json.remove(List.of("rules", "payments"));
            json.at("/consensus/members").forEach(member -> ((ObjectNode) member).remove("lastApproval"));
        }
        return json.toString();
    }

    private static void asFirstRelease(ObjectNode member, NodeStatus status, Genesis genesis) {
        long signed = member.path("lastSignedHeight").asLong();
        Instant vote = genesis.slotTime(signed);
        member.remove("lastHeartbeat");
        if (signed > 0 && vote.isAfter(status.startedAt())) {
            member.put("lastHeartbeat", vote.toString());
        }
        JsonNode probe = member.remove("lastProbe");
        boolean isPeer = !member.path("nodeId").asText().equals(status.nodeId());
        if (isPeer && !member.hasNonNull("lastApproval")) {
            member.set("lastApproval", probe);
        }
    }
}

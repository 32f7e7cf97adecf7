package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Aggregates the signatures and heartbeats that nodes report of each other. Only a lone node's self-report counts. */
public final class SigningActivity {
    private final Map<String, Long> lastSigned = new LinkedHashMap<>();
    private final Map<String, Long> lastLed = new LinkedHashMap<>();
    private final Map<String, List<Instant>> heartbeats = new LinkedHashMap<>();
    private final Set<String> active = new HashSet<>();

    /** Counts self-reports if {@code isAlone}: the other voters belong to other owners and cannot be polled. */
    SigningActivity(Collection<NodeStatus> answers, boolean isAlone) {
        for (NodeStatus status : answers) {
            for (NodeStatus.MemberActivity seen : status.consensus().members()) {
                if (isAlone || !seen.nodeId().equals(status.nodeId())) {
                    lastSigned.merge(seen.nodeId(), seen.lastSignedHeight(), Math::max);
                    lastLed.merge(seen.nodeId(), seen.lastLedHeight(), Math::max);
                    seen.lastHeartbeat().ifPresent(at -> heartbeatsOf(seen.nodeId()).add(at));
                    if (seen.active()) {
                        active.add(seen.nodeId());
                    }
                }
            }
        }
    }

    /** The highest height that another masternode saw this node sign; 0 for none. */
    public long lastSigned(String nodeId) {
        return lastSigned.getOrDefault(nodeId, 0L);
    }

    /** The highest height that another masternode saw decided on this node's proposal; 0 for none. */
    public long lastLed(String nodeId) {
        return lastLed.getOrDefault(nodeId, 0L);
    }

    /** The highest height that a node knows its own key to have signed; 0 for none since its start. */
    static long claimedBy(NodeStatus status) {
        return status.consensus().members().stream()
                .filter(member -> member.nodeId().equals(status.nodeId()))
                .mapToLong(NodeStatus.MemberActivity::lastSignedHeight)
                .findFirst()
                .orElse(0);
    }

    /** Whether another masternode has heard of this voter in the last three minutes. */
    public boolean isActive(String nodeId) {
        return active.contains(nodeId);
    }

    /** How many other nodes saw this node alive after the given time. */
    public long seenSince(String nodeId, Instant time) {
        return heartbeats.getOrDefault(nodeId, List.of()).stream().filter(time::isBefore).count();
    }

    private List<Instant> heartbeatsOf(String nodeId) {
        return heartbeats.computeIfAbsent(nodeId, _ -> new ArrayList<>());
    }
}

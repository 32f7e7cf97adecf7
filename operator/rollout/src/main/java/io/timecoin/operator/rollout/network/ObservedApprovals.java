package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Tracks when masternodes were seen to approve a payment or the probe. A self-report counts only if no other node
 * answers: the others may belong to other owners.
 */
public final class ObservedApprovals {

    /** Long enough for three probes at any block interval. */
    public static final Duration PROBE_TIMEOUT = Duration.ofMinutes(3);

    private static final BinaryOperator<Instant> LATER = BinaryOperator.maxBy(Instant::compareTo);

    private final Map<String, Instant> newest = new HashMap<>();
    private final Set<String> recent = new HashSet<>();
    private final Set<String> watched = new HashSet<>();
    private final Set<String> probing = new HashSet<>();

    public ObservedApprovals(Collection<NodeStatus> answers) {
        for (NodeStatus witness : answers) {
            for (NodeStatus.MemberActivity seen : witness.consensus().members()) {
                if (!seen.nodeId().equals(witness.nodeId()) || answers.size() == 1) {
                    addReport(witness, seen);
                }
            }
        }
    }

    /** Whether this node was seen to approve a payment or the probe after that time. */
    public boolean hasApprovedSince(String nodeId, Instant time) {
        return newest.getOrDefault(nodeId, Instant.MIN).isAfter(time);
    }

    /** Whether a masternode that sends probes was seen to approve nothing for {@link #PROBE_TIMEOUT}. */
    public boolean isOverdue(NodeStatus masternode) {
        return masternode.payments().probes()
                && masternode.uptime().compareTo(PROBE_TIMEOUT) > 0
                && hasBeenSilent(masternode.nodeId());
    }

    /**
     * Whether a voter that cannot be polled was once seen to approve the probe, and nothing for {@link #PROBE_TIMEOUT}.
     */
    public boolean hasStopped(String nodeId) {
        return probing.contains(nodeId) && !recent.contains(nodeId);
    }

    /**
     * Whether a node has watched this voter for {@link #PROBE_TIMEOUT}, and none saw it approve anything in that time.
     */
    public boolean hasBeenSilent(String nodeId) {
        return watched.contains(nodeId) && !recent.contains(nodeId);
    }

    /** Ages are measured on the witness's own clock. One that has just started cannot have missed a probe. */
    private void addReport(NodeStatus witness, NodeStatus.MemberActivity seen) {
        if (witness.uptime().compareTo(PROBE_TIMEOUT) > 0) {
            watched.add(seen.nodeId());
        }
        seen.lastProbe().ifPresent(_ -> probing.add(seen.nodeId()));
        Instant now = witness.startedAt().plus(witness.uptime());
        last(seen)
                .ifPresent(at -> {
                    newest.merge(seen.nodeId(), at, LATER);
                    if (at.plus(PROBE_TIMEOUT).isAfter(now)) {
                        recent.add(seen.nodeId());
                    }
                });
    }

    private static Optional<Instant> last(NodeStatus.MemberActivity seen) {
        return Stream.concat(seen.lastApproval().stream(), seen.lastProbe().stream()).reduce(LATER);
    }
}

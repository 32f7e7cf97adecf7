package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The connections between one's own masternodes, as each of them tells its own, and how many each holds with those of others.
 * A name tells nobody apart: others may use the same.
 */
public final class MasternodeConnections {
    private final Map<String, Map<String, Link>> links = new LinkedHashMap<>();
    private final Map<String, Long> outside = new LinkedHashMap<>();

    /**
     * What one masternode holds with another.
     *
     * @param peer the first of the connections
     * @param count how many there are; one is right
     */
    public record Link(NodeStatus.Peer peer, int count) {}

    /**
     * @param nameById one's own masternodes, by their node ids
     * @param outsiders node ids of the masternodes of others
     */
    MasternodeConnections(
            Map<String, String> nameById, Set<String> outsiders, Map<String, NodeStatus> answers) {
        answers.forEach((name, status) -> {
            links.put(name, linksOf(status, nameById));
            outside.put(
                    name,
                    status.peers().stream()
                            .map(NodeStatus.Peer::nodeId)
                            .filter(outsiders::contains)
                            .distinct()
                            .count());
        });
    }

    private static Map<String, Link> linksOf(NodeStatus status, Map<String, String> nameById) {
        Map<String, Link> found = new LinkedHashMap<>();
        for (NodeStatus.Peer peer : status.peers()) {
            String other = nameById.get(peer.nodeId());
            if (other != null) {
                found.merge(
                        other,
                        new Link(peer, 1),
                        (first, next) -> new Link(first.peer(), first.count() + 1));
            }
        }
        return found;
    }

    /** What this masternode says that it holds with the other. */
    public Optional<Link> between(String masternode, String other) {
        return Optional.ofNullable(of(masternode).get(other));
    }

    /** The age of the newest connection that this masternode says that it holds with another. */
    public Optional<Duration> youngestOf(String masternode) {
        return of(masternode).values().stream()
                .map(link -> link.peer().connectedFor())
                .min(Duration::compareTo);
    }

    /** With how many other masternodes this one says that it is connected. */
    public int countOf(String masternode) {
        return of(masternode).size();
    }

    /** With how many masternodes of others this one says that it is connected. */
    public int countOutside(String masternode) {
        return Math.toIntExact(outside.getOrDefault(masternode, 0L));
    }

    /** Whether any masternode says that it is connected with this one. */
    public boolean isSeen(String masternode) {
        return links.values().stream().anyMatch(held -> held.containsKey(masternode));
    }

    private Map<String, Link> of(String masternode) {
        return links.getOrDefault(masternode, Map.of());
    }
}

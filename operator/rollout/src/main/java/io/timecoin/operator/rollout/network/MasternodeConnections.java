package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Indexes the connections that each own masternode reports: to the other own masternodes, and the number to external
 * voters. Peers are matched by node ID, because other owners may use the same names.
 */
public final class MasternodeConnections {
    /** The time that a node on a busy machine may need, for each voter, until it is connected to all. */
    private static final Duration CONNECT_TIME_PER_VOTER = Duration.ofSeconds(3);

    private final Optional<Duration> longestUptime;
    private final Map<String, Map<String, Link>> links = new LinkedHashMap<>();
    private final Map<String, Long> outside = new LinkedHashMap<>();

    /**
     * The connections of one masternode to another.
     *
     * @param peer the first connection
     * @param count the number of connections; one is expected
     */
    public record Link(NodeStatus.Peer peer, int count) {}

    /** Indexes the peers; {@code nameById} has the own masternodes, and {@code outsiders} the external node IDs. */
    MasternodeConnections(Map<String, String> nameById, Set<String> outsiders, Map<String, NodeStatus> answers) {
        longestUptime = answers.values().stream().map(NodeStatus::uptime).max(Duration::compareTo);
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
                found.merge(other, new Link(peer, 1), (first, next) -> new Link(first.peer(), first.count() + 1));
            }
        }
        return found;
    }

    /** Returns the link that this masternode reports to the other. */
    public Optional<Link> between(String masternode, String other) {
        return Optional.ofNullable(of(masternode).get(other));
    }

    /** Returns the age of this masternode's newest connection to another own masternode. */
    public Optional<Duration> newestConnectionAge(String masternode) {
        return of(masternode).values().stream().map(link -> link.peer().connectedFor()).min(Duration::compareTo);
    }

    /** Returns the number of own masternodes that this one reports as peers. */
    public int countOf(String masternode) {
        return of(masternode).size();
    }

    /** Returns the number of external voters that this masternode reports as peers. */
    public int countExternal(String masternode) {
        return Math.toIntExact(outside.getOrDefault(masternode, 0L));
    }

    /**
     * Whether the responding nodes show that a silent masternode is down. On an overloaded machine only nodes that have
     * just started may respond in time, and their lack of a connection says nothing about a slow one.
     */
    boolean showDown(Masternode silent, Quorum quorum) {
        Duration needed =
                silent.health().isSlow() ? CONNECT_TIME_PER_VOTER.multipliedBy(quorum.members()) : Duration.ZERO;
        return longestUptime.filter(uptime -> uptime.compareTo(needed) >= 0).isPresent() && !isSeen(silent.name());
    }

    /** Whether any masternode reports this one as a peer. */
    public boolean isSeen(String masternode) {
        return links.values().stream().anyMatch(held -> held.containsKey(masternode));
    }

    private Map<String, Link> of(String masternode) {
        return links.getOrDefault(masternode, Map.of());
    }
}

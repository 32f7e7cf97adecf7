package io.timecoin.operator.rollout.network;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.Seats;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the voters of other owners in the statuses of this network's nodes. */
final class ExternalVoters {
    private ExternalVoters() {}

    /**
     * Returns the external voters, in the chain's order.
     *
     * @param members the voters of the next block
     * @param own the node IDs of this network
     */
    static List<ExternalVoter> of(
            List<NodeStatus.MemberActivity> members, Set<String> own, Collection<NodeStatus> answers) {
        Map<String, NodeStatus.Peer> connected = new LinkedHashMap<>();
        Map<String, String> waiting = new LinkedHashMap<>();
        Map<String, Long> signed = new LinkedHashMap<>();
        for (NodeStatus answer : answers) {
            answer.peers().forEach(peer -> connected.merge(peer.nodeId(), peer, ExternalVoters::preferWithVersion));
            answer.waitingToStop().forEach(one -> waiting.put(one.nodeId(), one.reason()));
            answer.consensus()
                    .members()
                    .forEach(seen -> signed.merge(seen.nodeId(), seen.lastSignedHeight(), Math::max));
        }
        boolean hasSeat = members.stream().anyMatch(member -> own.contains(member.nodeId()));
        return members.stream()
                .filter(member -> !own.contains(member.nodeId()))
                .map(member -> {
                    Optional<NodeStatus.Peer> peer = Optional.ofNullable(connected.get(member.nodeId()));
                    return new ExternalVoter(
                            member.nodeId(),
                            member.name(),
                            peer.isPresent() || (!hasSeat && isHeardOf(member.nodeId(), answers)),
                            peer.map(NodeStatus.Peer::version).filter(text -> !text.isEmpty()),
                            Objects.requireNonNullElse(signed.get(member.nodeId()), 0L),
                            Optional.ofNullable(waiting.get(member.nodeId())));
                })
                .toList();
    }

    /** Only voters connect to every voter; other nodes hear of most through their peers. */
    private static boolean isHeardOf(String voter, Collection<NodeStatus> answers) {
        return answers.stream()
                .filter(NodeStatus::synced)
                .flatMap(answer -> answer.seats().voter(voter).stream())
                .anyMatch(Seats.Voter::live);
    }

    /** Prefers a connection that reports a version, which a new one does not yet. */
    private static NodeStatus.Peer preferWithVersion(NodeStatus.Peer one, NodeStatus.Peer other) {
        return one.version().isEmpty() ? other : one;
    }
}

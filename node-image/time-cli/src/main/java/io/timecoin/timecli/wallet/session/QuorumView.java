package io.timecoin.timecli.wallet.session;

import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.Seats;
import io.timecoin.wallet.QuorumStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells from a node's status whether enough voters run to make a payment final. */
record QuorumView(NodeStatus node) {
    /** A node that has just started has yet to get the heartbeat of each voter, which comes once a minute at least. */
    private static final Duration UNTIL_HEARTBEATS = Duration.ofSeconds(70);

    QuorumStatus quorum() {
        return missing().<QuorumStatus>map(QuorumStatus.Missing::new).orElseGet(() -> new QuorumStatus.Present(age()));
    }

    /** Returns how long a voter has been connected to a quorum; empty if its connections do not show that. */
    private Optional<Duration> age() {
        Seats seats = node.seats();
        int others = seats.voter(node.nodeId()).isPresent() ? MemberSet.quorumOf(seats.voters().size()) - 1 : 0;
        return others == 0
                ? Optional.empty()
                : node.peers().stream()
                        .filter(peer -> seats.voter(peer.nodeId()).filter(Seats.Voter::live).isPresent())
                        .map(peer -> Duration.ofMillis(Math.round(peer.connectedSeconds() * 1_000)))
                        .sorted(Comparator.reverseOrder())
                        .skip(others - 1L)
                        .findFirst();
    }

    /** Describes the missing quorum; empty if there is one, or the node cannot tell. */
    Optional<String> missing() {
        List<Seats.Voter> voters = node.seats().voters();
        if (node.seats().voter(node.nodeId()).isPresent()) {
            return missing(voters.stream().filter(Seats.Voter::live).count(), voters.size());
        }
        if (node.peers().isEmpty()) {
            return missing(0, voters.size());
        }
        // A node without a seat connects to a few voters only, and knows the others by their heartbeats.
        Set<String> active =
                node.consensus().members().stream()
                        .filter(NodeStatus.MemberActivity::active)
                        .map(NodeStatus.MemberActivity::nodeId)
                        .collect(Collectors.toSet());
        return missing(
                        voters.stream().filter(one -> one.live() || active.contains(one.nodeId())).count(),
                        voters.size())
                .filter(_ -> node.uptime().compareTo(UNTIL_HEARTBEATS) > 0);
    }

    private static Optional<String> missing(long live, int voters) {
        return voters > 0 && live < MemberSet.quorumOf(voters)
                ? Optional.of(
                        "the node sees no quorum: %d of %d voters are live, and a payment needs %d"
                                .formatted(live, voters, MemberSet.quorumOf(voters)))
                : Optional.empty();
    }
}

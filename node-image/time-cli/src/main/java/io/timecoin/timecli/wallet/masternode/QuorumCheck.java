package io.timecoin.timecli.wallet.masternode;

import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.Seats;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks a registration or deregistration against the voters that one node sees. Before rule set 3 a registration is a
 * vote at once, so either change can halt the chain. From rule set 3 on the voters delay a change that would.
 *
 * @param isForced whether a refusal is only a warning
 */
record QuorumCheck(NodeStatus node, boolean isForced, Consumer<String> warnings) {

    /** A voter that is reached through relays only is live if it signed one of this many newest blocks. */
    private static final int RECENT_BLOCKS = 3;

    /** Whether this registration gives a vote to a node that does not run. */
    boolean addsAbsentVoter(Member joiner) {
        return !hasSeats() && !isConnected(id(joiner));
    }

    /**
     * Checks the registration of a new masternode.
     *
     * @param queued masternodes whose registration may not have taken effect yet
     * @throws CommandException if the chain would lack a live quorum
     */
    void join(Member joiner, Collection<Member> queued) {
        if (isConnected(id(joiner))) {
            return;
        }
        String absent = joiner.name() + " is not running, or not connected to this node";
        if (hasSeats()) {
            warnings.accept("warning: " + absent + "; it gets no vote until it runs and is endorsed");
            return;
        }
        Set<String> voters = voters();
        queued.forEach(member -> voters.add(id(member)));
        voters.add(id(joiner));
        if (hasLiveQuorum(voters)) {
            warnings.accept("warning: " + absent + "; until it runs, it lowers the fault tolerance");
        } else {
            refuse("%s, and registering it would halt the chain: %s. Start it first".formatted(absent, count(voters)));
        }
    }

    /**
     * Checks the deregistration of a masternode.
     *
     * @throws CommandException if the chain would lack a live quorum
     */
    void leave(Member leaver) {
        Set<String> remaining = voters();
        if (!remaining.remove(id(leaver))) {
            return;
        }
        String name = leaver.name();
        if (remaining.size() < Membership.LEAST) {
            warnings.accept(
                    "warning: a chain keeps %d voters, so %s stays one until another joins"
                            .formatted(Membership.LEAST, name));
        } else if (!hasLiveQuorum(remaining) && hasSeats()) {
            warnings.accept(
                    "warning: %s keeps its seat until the others have a live quorum: %s"
                            .formatted(name, count(remaining)));
        } else if (!hasLiveQuorum(remaining)) {
            refuse(
                    "the chain would halt without %s: %s. Start or deregister the voters that are down first"
                            .formatted(name, count(remaining)));
        }
        if (isLive(id(leaver)) && node.rules().inForce() >= RuleSet.FOURTH.number()) {
            warnings.accept(
                    "keep %s running until time-cli masternode-list drops it: it votes until then".formatted(name));
        } else if (isLive(id(leaver))) {
            warnings.accept(
                    "keep %s running until time-cli masternode-list drops it and a later payment is final: it has to hand over its locks"
                            .formatted(name));
        }
    }

    private void refuse(String reason) {
        if (!isForced) {
            throw CommandException.badInput(reason + ", or pass --force; nothing was sent");
        }
        warnings.accept("warning: " + reason);
    }

    private boolean hasSeats() {
        return node.rules().inForce() >= RuleSet.THIRD.number();
    }

    private Set<String> voters() {
        return node.consensus().members().stream()
                .map(NodeStatus.MemberActivity::nodeId)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private boolean hasLiveQuorum(Set<String> voters) {
        return live(voters) >= MemberSet.quorumOf(voters.size());
    }

    private String count(Set<String> voters) {
        return "%d of %d voters would be live, and a block needs %d"
                .formatted(live(voters), voters.size(), MemberSet.quorumOf(voters.size()));
    }

    private long live(Set<String> voters) {
        return voters.stream().filter(this::isLive).count();
    }

    private boolean isLive(String nodeId) {
        long recent = node.chain().height() - RECENT_BLOCKS;
        return isConnected(nodeId)
                || node.seats().voter(nodeId).filter(Seats.Voter::live).isPresent()
                || node.consensus().members().stream()
                        .filter(voter -> voter.nodeId().equals(nodeId))
                        .anyMatch(voter -> voter.active() && voter.lastSignedHeight() > recent);
    }

    private boolean isConnected(String nodeId) {
        return node.nodeId().equals(nodeId) || node.peers().stream().anyMatch(peer -> peer.nodeId().equals(nodeId));
    }

    private static String id(Member member) {
        return member.nodeId().toHex();
    }
}

package io.timecoin.simulator.check;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that under rule set 3 a first seat needs a quorum of voters that endorsed it or are Byzantine. */
final class EndorsementChecker implements NetworkObserver {

    private final Set<PublicKey> everSeated;
    private MemberSet voters;
    private long height;

    /** Nodes by key, for their endorsement lists; kept even after a node is removed. */
    private final Map<PublicKey, VirtualNode> owners = new TreeMap<>();

    EndorsementChecker(Genesis genesis) {
        this.voters = genesis.memberSet();
        this.everSeated = new TreeSet<>(voters.keys());
    }

    void rewindTo(long head, MemberSet next) {
        height = head;
        voters = next;
    }

    @Override
    public void started(VirtualNode node) {
        owners.put(node.publicKey(), node);
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (effect instanceof Write.Commit commit && commit.block().height() > height) {
            height = commit.block().height();
            boolean hasSeats = RuleSet.of(commit.block().block().header()).filter(RuleSet::hasSeats).isPresent();
            MemberSet next = commit.membership().map(Membership::set).orElse(voters);
            for (Member member : next.members()) {
                if (everSeated.add(member.publicKey()) && hasSeats) {
                    requireEndorsed(member);
                }
            }
            voters = next;
        }
    }

    private void requireEndorsed(Member newcomer) {
        long endorsers =
                voters.keys().stream()
                        .flatMap(key -> Stream.ofNullable(owners.get(key)))
                        .filter(voter -> voter.isByzantine() || voter.config().endorsed().contains(newcomer.nodeId()))
                        .count();
        if (endorsers < voters.quorum()) {
            throw new Violation(
                    "%s is seated at height %d with %d of %d endorsements"
                            .formatted(newcomer.name(), height, endorsers, voters.quorum()));
        }
    }
}

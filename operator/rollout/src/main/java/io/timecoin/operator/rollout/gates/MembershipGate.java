package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the voters agree on how many masternodes are active. Each must count at least this network's live and
 * checked voters.
 *
 * <p>The counts may differ by the number of voters that are down. A node counts a dead masternode as active for three
 * more minutes, whereas a node that has restarted since does not count it at all. If the chain has other owners, they
 * can cause differing counts, so a difference then delays the wave without failing it.
 */
final class MembershipGate implements Gate {
    @Override
    public Verdict evaluate(GateContext context) {
        List<Masternode> mesh = context.mesh();
        Optional<Masternode> first = mesh.stream().filter(one -> active(context, one).isPresent()).findFirst();
        if (mesh.isEmpty()) {
            return Verdict.pass();
        }
        if (first.isEmpty()) {
            return Verdict.unknown("no masternode answers");
        }
        int counted = active(context, first.get()).orElse(0);
        if (counted < mesh.size()) {
            return Verdict.fail(
                            "%s counts %d active masternodes, expected %d"
                                    .formatted(first.get().name(), counted, mesh.size()))
                    .about(first.get().name());
        }
        int down = context.network().seatsHeld() - mesh.size();
        return GateContext.worst(
                mesh,
                other ->
                        active(context, other)
                                .filter(theirs -> theirs < mesh.size() || Math.abs(theirs - counted) > down)
                                .map(theirs -> differs(other.name(), theirs, first.get().name(), counted))
                                .map(message ->
                                        context.network().isShared()
                                                ? new Verdict.Blocked(message)
                                                : Verdict.fail(message))
                                .orElse(Verdict.pass())
                                .about(other.name(), first.get().name()));
    }

    private static Optional<Integer> active(GateContext context, Masternode masternode) {
        return context.network()
                .statusOf(masternode)
                .map(NodeStatus::consensus)
                .map(NodeStatus.Consensus::activeMasternodes);
    }

    private static String differs(String name, int count, String first, int firstCount) {
        return "%s counts %d active masternodes, %s counts %d".formatted(name, count, first, firstCount);
    }
}

package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.MasternodeConnections.Link;
import io.timecoin.operator.rollout.text.MessageText;
import java.time.Duration;
import java.util.List;

/**
 * Checks that the connections of the restarted masternodes have been stable for {@code stableFor}: none was lost, no
 * ping went unanswered, no handshake failed, and each peer has answered at least one ping. Nodes report the age of each
 * connection, which proves that it was not lost, so the operator keeps no history.
 */
final class StabilityGate implements Gate {
    @Override
    public Verdict evaluate(GateContext context) {
        Duration wanted = context.spec().rollout().gates().handshakes().stableFor().duration();
        List<Masternode> mesh = context.mesh();
        Verdict connections = context.checkEachStatus((masternode, _) -> checkLinks(context, masternode, mesh, wanted));
        if (connections instanceof Verdict.Pass && context.sinceBaseline().compareTo(wanted) < 0) {
            String message =
                    "undisturbed for %s, expected %s"
                            .formatted(MessageText.of(context.sinceBaseline()), MessageText.of(wanted));
            return context.network().isShared() && haveRunFor(context, wanted)
                    ? new Verdict.Blocked(message)
                    : Verdict.fail(message);
        }
        return connections;
    }

    /** Whether all checked masternodes have been up this long, so that the disturbance was not their restart. */
    private static boolean haveRunFor(GateContext context, Duration time) {
        return context.members().stream()
                .allMatch(one ->
                        context.network()
                                .statusOf(one)
                                .filter(status -> status.uptime().compareTo(time) >= 0)
                                .isPresent());
    }

    private static Verdict checkLinks(
            GateContext context, Masternode masternode, List<Masternode> mesh, Duration wanted) {
        return GateContext.worst(
                mesh,
                other ->
                        context.network()
                                .connections()
                                .between(masternode.name(), other.name())
                                .map(link -> checkLink(masternode.name(), other.name(), link, wanted))
                                .orElse(Verdict.pass()));
    }

    private static Verdict checkLink(String name, String other, Link link, Duration wanted) {
        NodeStatus.Peer peer = link.peer();
        if (peer.missedPongs() > 0) {
            return Verdict.fail(
                    "%s: %s missed from %s".formatted(name, MessageText.count(peer.missedPongs(), "pong"), other));
        }
        if (peer.connectedFor().compareTo(wanted) < 0) {
            return Verdict.fail(
                    "%s: connected with %s for %s, expected %s"
                            .formatted(name, other, MessageText.of(peer.connectedFor()), MessageText.of(wanted)));
        }
        if (peer.pongs() == 0) {
            return Verdict.fail("%s: no pong from %s yet".formatted(name, other));
        }
        return Verdict.pass();
    }
}

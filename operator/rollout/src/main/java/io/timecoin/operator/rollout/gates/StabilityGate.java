package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.MasternodeConnections.Link;
import io.timecoin.operator.rollout.text.Words;
import java.time.Duration;
import java.util.List;

/**
 * Checks that for {@code stableFor} no connection was lost, no pong was missed and no handshake failed, and that each
 * peer has answered a ping. A connection's age proves that it was not lost, so no history is needed.
 */
final class StabilityGate implements Gate {
    @Override
    public Verdict judge(Trial trial) {
        Duration wanted = trial.spec().rollout().gates().handshakes().stableFor().duration();
        List<Masternode> mesh = trial.mesh();
        Verdict connections =
                trial.eachAnswer((masternode, _) -> judgeLinks(trial, masternode, mesh, wanted));
        if (connections instanceof Verdict.Pass && trial.sinceBaseline().compareTo(wanted) < 0) {
            String message =
                    "undisturbed for %s, expected %s"
                            .formatted(Words.of(trial.sinceBaseline()), Words.of(wanted));
            return trial.network().isShared() && haveRunFor(trial, wanted)
                    ? new Verdict.HeldUp(message)
                    : Verdict.fail(message);
        }
        return connections;
    }

    /** Whether all checked masternodes have been up this long, so that the disturbance was not their restart. */
    private static boolean haveRunFor(Trial trial, Duration time) {
        return trial.members().stream()
                .allMatch(one ->
                        trial.network()
                                .answer(one)
                                .filter(status -> status.uptime().compareTo(time) >= 0)
                                .isPresent());
    }

    private static Verdict judgeLinks(
            Trial trial, Masternode masternode, List<Masternode> mesh, Duration wanted) {
        return Trial.firstProblem(
                mesh,
                other ->
                        trial.network()
                                .connections()
                                .between(masternode.name(), other.name())
                                .map(link ->
                                        judgeLink(masternode.name(), other.name(), link, wanted))
                                .orElse(Verdict.pass()));
    }

    private static Verdict judgeLink(String name, String other, Link link, Duration wanted) {
        NodeStatus.Peer peer = link.peer();
        if (peer.missedPongs() > 0) {
            return Verdict.fail(
                    "%s: %s missed from %s"
                            .formatted(name, Words.count(peer.missedPongs(), "pong"), other));
        }
        if (peer.connectedFor().compareTo(wanted) < 0) {
            return Verdict.fail(
                    "%s: connected with %s for %s, expected %s"
                            .formatted(
                                    name, other, Words.of(peer.connectedFor()), Words.of(wanted)));
        }
        if (peer.pongs() == 0) {
            return Verdict.fail("%s: no pong from %s yet".formatted(name, other));
        }
        return Verdict.pass();
    }
}

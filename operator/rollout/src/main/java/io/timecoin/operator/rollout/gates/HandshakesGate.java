package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.Percent;
import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.MasternodeConnections.Link;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the restarted masternodes can connect to their peers:
 *
 * <ul>
 *   <li>Each checked voter has exactly one connection to every other live voter of this network.
 *   <li>Of the handshakes that ended since the baseline, at least {@code minSuccess} completed. Refused connections are
 *       not counted, nor are failed handshakes with unknown peers, which any port scanner can cause.
 * </ul>
 *
 * <p>If the chain has other owners, their restarts cause failed handshakes too. The success rate is then ignored.
 * Instead, each checked masternode must be connected to at least one voter of another owner.
 */
final class HandshakesGate implements Gate {
    @Override
    public Verdict evaluate(GateContext context) {
        List<Masternode> mesh = context.mesh();
        Verdict connections = context.checkEachStatus((masternode, _) -> checkConnections(context, masternode, mesh));
        return connections instanceof Verdict.Pass ? checkSuccessRate(context) : connections;
    }

    private static Verdict checkConnections(GateContext context, Masternode masternode, List<Masternode> mesh) {
        Network network = context.network();
        if (network.isShared() && network.connections().countExternal(masternode.name()) == 0) {
            return Verdict.fail(
                    "%s: connected to none of the %s of other owners"
                            .formatted(
                                    masternode.name(),
                                    MessageText.count(network.externalVoters().size(), "masternode")));
        }
        if (!network.isVoter(masternode)) {
            return Verdict.pass();
        }
        List<String> missing = new ArrayList<>();
        for (Masternode other : mesh) {
            if (other.name().equals(masternode.name())) {
                continue;
            }
            Optional<Link> link = context.network().connections().between(masternode.name(), other.name());
            if (link.isEmpty()) {
                missing.add(other.name());
            } else if (link.get().count() > 1) {
                return Verdict.fail(
                        "%s: %d connections with %s, expected 1"
                                .formatted(masternode.name(), link.get().count(), other.name()));
            }
        }
        if (missing.isEmpty()) {
            return Verdict.pass();
        }
        int wanted = mesh.size() - 1;
        return Verdict.fail(
                "%s: %d of %d peers, none with %s"
                        .formatted(
                                masternode.name(), wanted - missing.size(), wanted, MessageText.abbreviate(missing)));
    }

    private static Verdict checkSuccessRate(GateContext context) {
        return context.baseline()
                .filter(from -> needsNewBaseline(context, from))
                .map(from -> failedSince(context, from))
                .orElse(Verdict.pass());
    }

    /** Whether too many handshakes failed since the baseline, or a restart reset the counters. */
    static boolean needsNewBaseline(GateContext context, GateBaseline from) {
        Baselines.Handshakes since = Baselines.handshakes(context).since(from);
        boolean restarted = since.completed() < 0 || since.failed() < 0;
        return context.network().isShared()
                ? restarted
                : restarted || !minSuccess(context).isReachedBy(since.completed(), since.ended());
    }

    private static Verdict failedSince(GateContext context, GateBaseline from) {
        Baselines.Handshakes since = Baselines.handshakes(context).since(from);
        return since.failed() > 0 && !context.network().isShared()
                ? Verdict.fail(
                        "%d of %d failed since %s, expected %s to complete"
                                .formatted(since.failed(), since.ended(), from.at(), minSuccess(context)))
                : Verdict.fail("a masternode restarted since " + from.at());
    }

    private static Percent minSuccess(GateContext context) {
        return context.spec().rollout().gates().handshakes().minSuccess();
    }
}

package io.timecoin.operator.rollout.status;

import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Outsider;
import io.timecoin.operator.rollout.network.SeenApprovals;
import io.timecoin.operator.rollout.network.Standing;
import io.timecoin.operator.rollout.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The masternodes, one line each. */
final class Members {
    /** Larger networks list only the masternodes with something wrong, so that status stays readable and small. */
    private static final int LISTED = 60;

    /** So many blocks without a signature and a live masternode is silent, not merely slow. */
    private static final int SILENT_BLOCKS = 10;

    private Members() {}

    /** The lines of status. */
    static List<MemberStatus> of(Network network, String revision, Duration interval) {
        boolean all = network.masternodes().size() <= LISTED;
        return network.masternodes(one -> all || !isFine(network, one, revision, interval)).stream()
                .map(one -> line(network, one))
                .toList();
    }

    /**
     * Live masternodes that sign nothing although blocks come.
     *
     * @param interval between blocks
     */
    static List<String> silent(Network network, Duration interval) {
        return network
                .masternodes(one -> network.isLive(one) && isSilent(network, one, interval))
                .stream()
                .map(Masternode::name)
                .toList();
    }

    /** Whether too few masternodes approve payments, however well those do that the operator cannot ask. */
    static boolean lackApprovers(Network network) {
        long notAsked =
                network.count(Standing.UNKNOWN)
                        + network.outsiders().stream().filter(Outsider::live).count();
        return approving(network) + notAsked < network.quorum().votes();
    }

    /** The masternodes that sign nothing more, each with its reason. */
    static List<String> halted(Network network) {
        return network.masternodes().stream()
                .flatMap(one ->
                        network
                                .answer(one)
                                .flatMap(NodeStatus::halted)
                                .map(why -> one.name() + " has halted: " + why)
                                .stream())
                .toList();
    }

    /** The peers whose connections keep ending young; without counts, which would change the status with each one. */
    static List<String> flapping(Network network) {
        return network.masternodes().stream()
                .flatMap(one -> network.answer(one).stream())
                .flatMap(status -> status.flappingPeers().stream())
                .map(peer ->
                        peer.name().isEmpty()
                                ? peer.address()
                                : peer.name() + " at " + peer.address())
                .distinct()
                .sorted()
                .toList();
    }

    /** Who approves no payments, and why. */
    static String approvers(Network network) {
        List<String> others =
                network.masternodes(network::isCounted).stream()
                        .flatMap(one ->
                                network
                                        .answer(one)
                                        .flatMap(answer -> obstacle(network, answer))
                                        .stream()
                                        .map(reason -> one.name() + " " + reason))
                        .toList();
        return "%d of %d masternodes approve payments, needs %d; %s"
                .formatted(
                        approving(network),
                        network.quorum().members(),
                        network.quorum().votes(),
                        Words.few(others));
    }

    private static long approving(Network network) {
        return network.masternodes(network::isCounted).stream()
                .flatMap(one -> network.answer(one).stream())
                .filter(answer -> obstacle(network, answer).isEmpty())
                .count();
    }

    /** Why a masternode approves no payments: as it says itself, or as its probes show. */
    private static Optional<String> obstacle(Network network, NodeStatus answer) {
        if (!answer.payments().approves()) {
            return Optional.of(answer.payments().reason());
        }
        return network.approvals().isOverdue(answer)
                ? Optional.of(
                        "was not seen to approve the probe for "
                                + Words.of(SeenApprovals.PROBE_TIMEOUT))
                : Optional.empty();
    }

    private static boolean isFine(
            Network network, Masternode masternode, String revision, Duration interval) {
        return network.isLive(masternode)
                && masternode.ready()
                && masternode.runs(revision)
                && !isSilent(network, masternode, interval);
    }

    /** Nodes forget with a restart what others signed: who has just begun was not seen, and has not seen. */
    private static boolean isSilent(Network network, Masternode masternode, Duration interval) {
        Duration enough = interval.multipliedBy(SILENT_BLOCKS + 1L);
        return network.isCounted(masternode)
                && hasRunFor(network, masternode, enough)
                && network.masternodes(other -> !other.equals(masternode)).stream()
                        .anyMatch(other -> hasRunFor(network, other, enough))
                && network.height() - lastSigned(network, masternode) > SILENT_BLOCKS;
    }

    private static boolean hasRunFor(Network network, Masternode masternode, Duration time) {
        return network.answer(masternode)
                .filter(answer -> answer.uptime().compareTo(time) > 0)
                .isPresent();
    }

    private static long lastSigned(Network network, Masternode masternode) {
        return network.answer(masternode)
                .map(status -> network.activity().lastSigned(status.nodeId()))
                .orElse(0L);
    }

    private static MemberStatus line(Network network, Masternode masternode) {
        Optional<NodeStatus> status = network.answer(masternode);
        return new MemberStatus(
                masternode.name(),
                masternode.pool(),
                masternode.tier(),
                network.nodeId(masternode).orElse(null),
                status.map(NodeStatus::version).orElse(null),
                masternode.instance().map(Instance::revision).orElse(null),
                masternode.ready(),
                status.map(answer -> answer.chain().height()).orElse(0L),
                network.connections().countOf(masternode.name()),
                status.map(NodeStatus::handshakes)
                        .map(counts -> counts.completed() + "/" + counts.begun())
                        .orElse(null),
                lastSigned(network, masternode),
                MemberStates.of(network, masternode).orElse(null));
    }
}

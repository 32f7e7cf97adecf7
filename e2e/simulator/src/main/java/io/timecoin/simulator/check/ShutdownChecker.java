package io.timecoin.simulator.check;

import static io.timecoin.simulator.network.Violation.require;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.shutdown.ShutdownReason;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.StopMessage;
import io.timecoin.node.wire.StopMessage.AskToStop;
import io.timecoin.node.wire.StopMessage.Goodbye;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import io.timecoin.node.wire.StopMessage.StopWithdrawn;
import io.timecoin.simulator.history.NetworkHistory;
import io.timecoin.simulator.history.Quorums;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks each shutdown grant as it is given, and each shutdown against the answers that it had (consensus.md,
 * Stopping).
 */
final class ShutdownChecker implements Checker {
    private static final Duration GRANT_TTL = Duration.ofSeconds(5);
    private static final Duration ANSWER_TTL = Duration.ofSeconds(2);
    private static final Duration QUORUM_WAIT = Duration.ofMinutes(5);
    private static final Duration BETWEEN_BLOCKS = Duration.ofMinutes(1);

    private record Grant(PublicKey holder, long number, Duration at) {}

    private static final class Request {
        final long number;
        final Duration at;
        final Set<PublicKey> agreeing = new HashSet<>();
        final Set<PublicKey> staying = new HashSet<>();
        final Set<PublicKey> gone = new HashSet<>();
        boolean mayCountItself;

        Request(long number, Duration at) {
            this.number = number;
            this.at = at;
        }
    }

    /** What one process has seen and promised. Times are its uptime. */
    private static final class ShutdownRecord {
        final Map<ConnectionId, PeerInfo> peers = new HashMap<>();
        long startHeight;
        long height;
        boolean hasPrecommitted;
        Optional<Grant> grant = Optional.empty();
        Optional<Request> request = Optional.empty();
        Optional<Duration> waitingSince = Optional.empty();

        boolean mayGrant(PublicKey asker, Duration now) {
            return now.compareTo(GRANT_TTL) >= 0
                    && grant.filter(given ->
                                    !given.holder().equals(asker) && now.minus(given.at()).compareTo(GRANT_TTL) < 0)
                            .isEmpty();
        }
    }

    private final NetworkHistory history;
    private final Map<VirtualNode, ShutdownRecord> processes = new HashMap<>();

    ShutdownChecker(NetworkHistory history) {

        this.history = history;
    }

    @Override
    public void started(VirtualNode node) {
        ShutdownRecord process = new ShutdownRecord();
        process.startHeight = node.height();
        process.height = node.height();
        processes.put(node, process);
    }

    @Override
    public void stepped(VirtualNode node, NodeEvent event, List<NodeEffect> effects, Duration uptime) {
        ShutdownRecord process = Objects.requireNonNull(processes.get(node));
        if (event instanceof NodeEvent.Peers(PeerEvent.MessageReceived(ConnectionId from, StopMessage message))) {
            keyOf(process, from).ifPresent(sender -> received(process, sender, message));
        } else if (event instanceof NodeEvent.ShutdownRequested && process.waitingSince.isEmpty()) {
            process.waitingSince = Optional.of(uptime);
        }
        PublicKey own = node.publicKey();
        for (NodeEffect effect : effects) {
            switch (effect) {
                case NodeReport.Peers(PeerReport.HandshakeCompleted done) ->
                        process.peers.put(done.connection(), done.peer());
                case NodeAction.Send(_, AskToStop ask) -> {
                    Request request = new Request(ask.number(), uptime);
                    request.mayCountItself = process.mayGrant(own, uptime);
                    process.request = Optional.of(request);
                }
                case NodeAction.Send(List<ConnectionId> to, StopAnswer answer) ->
                        answered(node, process, keyOf(process, to.getFirst()).orElseThrow(), answer, uptime);
                case NodeEffect.Stop(ShutdownReason reason) when reason == ShutdownReason.SPARED ->
                        spared(node, process, uptime);
                case NodeAction.Send(_, BlockVote vote) when !process.hasPrecommitted ->
                        process.hasPrecommitted =
                                Signed.by(own, vote).filter(signed -> !signed.utxo().equals(Hash.ZERO)).isPresent();
                case Write.Commit commit -> {
                    process.height = commit.block().height();
                    process.hasPrecommitted |= showsThatItKeepsUp(commit, own);
                }
                case NodeEffect _ -> {}
            }
        }
    }

    /** Whether the block has the key's precommit, or gives it a seat, before which it had nothing to sign. */
    private boolean showsThatItKeepsUp(Write.Commit commit, PublicKey key) {
        return commit.block().certificate().signatures().stream().anyMatch(signed -> signed.voter().equals(key))
                || (commit.membership().filter(after -> after.set().contains(key)).isPresent()
                        && !history.chain()
                                .votersAt(Math.min(commit.block().height(), history.chain().height() + 1))
                                .contains(key));
    }

    private static Optional<PublicKey> keyOf(ShutdownRecord process, ConnectionId connection) {
        return Optional.ofNullable(process.peers.get(connection)).flatMap(PeerInfo::publicKey);
    }

    private static void received(ShutdownRecord process, PublicKey sender, StopMessage message) {
        switch (message) {
            case AskToStop _ -> {}
            case StopWithdrawn(long number) ->
                    process.grant =
                            process.grant.filter(given -> !given.holder().equals(sender) || given.number() != number);
            case Goodbye() -> {
                process.grant = process.grant.filter(given -> !given.holder().equals(sender));
                process.request.ifPresent(request -> request.gone.add(sender));
            }
            case StopAnswer answer ->
                    process.request
                            .filter(request -> request.number == answer.number())
                            .ifPresent(request -> count(request, sender, answer));
        }
    }

    private static void count(Request request, PublicKey sender, StopAnswer answer) {
        if (answer.agrees()) {
            request.agreeing.add(sender);
        }
        if (answer.stays()) {
            request.staying.add(sender);
            request.gone.addAll(answer.gone());
        }
    }

    private void answered(
            VirtualNode node, ShutdownRecord process, PublicKey asker, StopAnswer answer, Duration uptime) {
        if (answer.agrees()) {
            require(
                    process.mayGrant(asker, uptime),
                    "%s grants a shutdown %s after its start, while another may hold its grant: %s",
                    node,
                    uptime,
                    process.grant);
            process.grant = Optional.of(new Grant(asker, answer.number(), uptime));
            process.request.ifPresent(request -> request.mayCountItself = false);
        }
        // Peers hand a faulty voter's forged precommits back to it.
        if (answer.stays() && history.isChecked(node) && !node.isByzantine()) {
            checkStays(node, process);
        }
    }

    /**
     * A voter that says it stays is signing: after a restart it has precommitted a block, unless the next one is far
     * away.
     */
    private void checkStays(VirtualNode node, ShutdownRecord process) {
        Instant slot = history.chain().slotAfter(Math.min(process.height, history.chain().height()));
        require(
                process.hasPrecommitted
                        || history.of(node).hasPrecommittedAbove(process.startHeight)
                        || !node.clock().plus(BETWEEN_BLOCKS).isAfter(slot),
                "%s says that it stays, and has signed no block since its start",
                node);
    }

    private void spared(VirtualNode node, ShutdownRecord process, Duration uptime) {
        Request request = process.request.orElseThrow(() -> new Violation(node + " stops without having asked"));
        MemberSet voters = node.core().membership().set();
        require(uptime.minus(request.at).compareTo(ANSWER_TTL) <= 0, "%s stops on expired answers", node);
        require(
                2L * (request.agreeing.size() + (request.mayCountItself ? 1 : 0)) > voters.size(),
                "%s stops with the grants of %d other voters of %d",
                node,
                request.agreeing.size(),
                voters.size());
        boolean hasWaited =
                process.waitingSince.filter(since -> uptime.minus(since).compareTo(QUORUM_WAIT) >= 0).isPresent();
        boolean fitsBetweenBlocks =
                !node.clock()
                        .plus(BETWEEN_BLOCKS)
                        .minus(ANSWER_TTL)
                        .isAfter(history.chain().slotAfter(Math.min(process.height, history.chain().height())));
        long staying = request.staying.stream().filter(key -> !request.gone.contains(key)).count();
        require(
                staying >= Quorums.of(voters) - (hasWaited && fitsBetweenBlocks ? 1 : 0),
                "%s stops while %d of %d voters stay",
                node,
                staying,
                voters.size());
    }
}

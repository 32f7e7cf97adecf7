package io.timecoin.node.core;

import io.timecoin.node.chain.Schedule;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.core.state.VoterActivity;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.shutdown.PeerView;
import io.timecoin.node.shutdown.PendingShutdown;
import io.timecoin.node.shutdown.ShutdownCoordinator;
import io.timecoin.node.shutdown.ShutdownEffect;
import io.timecoin.node.shutdown.ShutdownEvent;
import io.timecoin.node.shutdown.ShutdownTimer;
import io.timecoin.node.status.NodeStatus.Readiness;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Connects {@link ShutdownCoordinator} to the peers, and supplies it with this node's view of the other voters. */
final class ShutdownDriver {
    /** A voter still counts as needed this long after losing its quorum: redialling takes up to 18 s. */
    private static final Duration RECONNECT_GRACE = Duration.ofSeconds(30);

    /** The chain counts as stalled when a block is overdue by this long. */
    private static final Duration STALL_THRESHOLD = Duration.ofMinutes(1);

    private final PublicKey own;

    private final LocalChain chain;
    private final PeerTable peers;
    private final ReadinessCheck readiness;
    private final VoterActivity activity;
    private final long startHeight;
    private final Step<NodeEffect> step;
    private final ShutdownCoordinator coordinator;

    /** Since when the node has been out of consensus; {@link Instant#MIN} if it has never taken part. */
    private Optional<Instant> apartSince = Optional.of(Instant.MIN);

    /** Empty after a connection has opened or closed. A wave brings a node three messages from each of its voters. */
    private Optional<ConnectedVoters> connected = Optional.empty();

    private long height = -1;
    private Instant grewAt = Instant.MIN;

    ShutdownDriver(
            NodeSettings settings,
            LocalChain chain,
            PeerTable peers,
            ReadinessCheck readiness,
            VoterActivity activity,
            Step<NodeEffect> step) {
        this.own = settings.local().signer().publicKey();

        this.chain = chain;
        this.peers = peers;
        this.readiness = readiness;
        this.activity = activity;
        this.startHeight = chain.height();
        this.step = step;
        this.coordinator = new ShutdownCoordinator(own);
    }

    void start() {
        handle(new ShutdownEvent.Started());
    }

    void onShutdownRequested(Duration grace) {
        handle(new ShutdownEvent.Requested(grace));
    }

    void timedOut(ShutdownTimer timer) {
        handle(new ShutdownEvent.TimerFired(timer));
    }

    /** Handles a shutdown message from an authenticated peer. */
    void received(ConnectionId from, StopMessage message) {
        peers.key(from).ifPresent(key -> handle(new ShutdownEvent.Received(key, message)));
    }

    /** Handles a connection that has opened or closed. */
    void connectionsChanged(PeerInfo peer) {
        connected = Optional.empty();
        updateParticipation();
        peer.publicKey()
                .filter(key -> peers.connection(key).isEmpty())
                .ifPresent(key -> handle(new ShutdownEvent.Disconnected(key)));
    }

    /**
     * Records whether the chain has grown, and whether a voter that was out of consensus is back, which any event can
     * cause.
     */
    void recheck() {
        boolean hasGrown = chain.height() != height;
        if (hasGrown) {
            height = chain.height();
            grewAt = step.now();
        }
        if (hasGrown || apartSince.isPresent()) {
            updateParticipation();
        }
    }

    /** Returns the masternodes that are waiting to shut down, including this one. */
    Collection<PendingShutdown> waiting() {
        return coordinator.waiting();
    }

    /** Returns whether this voter counts. One that only signs blocks does not, but the chain may still need it. */
    private boolean updateParticipation() {
        Optional<Readiness.Code> state =
                chain.members().contains(own) ? Optional.of(readiness.at(step.now()).code()) : Optional.empty();
        boolean counts = state.equals(Optional.of(Readiness.Code.READY));
        boolean signsBlocks = counts || state.equals(Optional.of(Readiness.Code.BLOCKS_ONLY));
        apartSince = signsBlocks ? Optional.empty() : Optional.of(apartSince.orElseGet(step::now));
        return counts;
    }

    private void handle(ShutdownEvent event) {
        coordinator.step(event, peerView(), step.now()).forEach(this::perform);
    }

    /** The connected voters of one set that answer shutdown requests. One that still asks for its genesis does not. */
    private record ConnectedVoters(MemberSet members, SortedSet<PublicKey> asked) {}

    private ConnectedVoters connectedVoters() {
        SortedSet<PublicKey> asked = new TreeSet<>();
        for (ConnectionId connection : peers.ready(peer -> peer.hasCapability(Capability.STOPPING))) {
            peers.key(connection).filter(chain.members()::contains).ifPresent(key -> asked.add(key));
        }
        return new ConnectedVoters(chain.members(), asked);
    }

    private PeerView peerView() {
        ConnectedVoters voters =
                connected.filter(known -> known.members().equals(chain.members())).orElseGet(this::connectedVoters);
        connected = Optional.of(voters);
        Duration untilNextBlock = Duration.between(step.now(), chain.nextSlot());
        boolean takesPart = updateParticipation() && readiness.hasHeardQuorum() && canVoteIn(untilNextBlock);
        return new PeerView(chain.members(), takesPart, isNeeded(), voters.asked(), untilNextBlock);
    }

    /** A restarted node is ready before it has the next block's payments. A precommit shows that it has caught up. */
    private boolean canVoteIn(Duration time) {
        return activity.lastSignedHeight(own) > startHeight || time.compareTo(ShutdownCoordinator.BETWEEN_BLOCKS) >= 0;
    }

    private boolean isNeeded() {
        return chain.members().contains(own)
                && !readiness.isHalted()
                && apartSince.filter(since -> hasElapsed(since, RECONNECT_GRACE)).isEmpty()
                && !isStalled();
    }

    /** The next block is due an interval after the head came at the latest, or after its slot if it lies ahead. */
    private boolean isStalled() {
        Duration interval = chain.schedule().interval();
        Duration patience = interval.plus(STALL_THRESHOLD);
        return hasElapsed(grewAt, patience)
                && (hasElapsed(chain.nextSlot(), STALL_THRESHOLD)
                        || hasElapsed(grewAt, patience.plus(Schedule.maxLead(interval))));
    }

    private boolean hasElapsed(Instant since, Duration time) {
        return since.equals(Instant.MIN) || since.plus(time).isBefore(step.now());
    }

    private void perform(ShutdownEffect effect) {
        switch (effect) {
            case ShutdownEffect.Send(List<PublicKey> to, StopMessage message) -> send(to, message);
            case ShutdownEffect.Arm(ShutdownTimer timer, Duration after) ->
                    step.add(new NodeEffect.Arm(new NodeTimer.Shutdown(timer), after));
            case ShutdownEffect.Wait(int lacking) -> step.add(new NodeReport.ShutdownDelayed(lacking));
            case ShutdownEffect.Stop(var reason) -> {
                step.add(new NodeReport.ShuttingDown(reason));
                step.add(new NodeEffect.Stop(reason));
            }
        }
    }

    private void send(List<PublicKey> to, Message message) {
        List<ConnectionId> connections = to.stream().flatMap(key -> peers.connection(key).stream()).toList();
        NodeAction.Send.toAll(connections, message).ifPresent(step::add);
    }
}

package io.timecoin.node.core;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.peers.PeerInfo;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.step.Step;
import io.timecoin.node.stopping.StopEffect;
import io.timecoin.node.stopping.StopEvent;
import io.timecoin.node.stopping.StopTimer;
import io.timecoin.node.stopping.Stopping;
import io.timecoin.node.stopping.Surroundings;
import io.timecoin.node.stopping.WaitingMember;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ExtensionMessage.GetChainStatus;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Connects {@link Stopping} to the peers, and supplies it with this node's view of the other voters. */
final class StopDriver {
    /** A voter still counts as needed this long after losing its quorum: redialling takes up to 18 s. */
    private static final Duration LINKS_COME_BACK = Duration.ofSeconds(30);

    /** A voter of an earlier release is assumed to be signing once it has been connected for this long. */
    private static final Duration SETTLES = Duration.ofSeconds(5);

    /** The chain counts as stalled when a block is overdue by this long. */
    private static final Duration STANDS_STILL = Duration.ofMinutes(1);

    private final PublicKey own;
    private final Genesis genesis;
    private final LocalChain chain;
    private final PeerTable peers;
    private final ReadinessView readiness;
    private final MemberActivity activity;
    private final long startHeight;
    private final Step<NodeEffect> step;
    private final Stopping stopping;

    /** Since when the node has been out of consensus; {@link Instant#MIN} if it has never taken part. */
    private Optional<Instant> apartSince = Optional.of(Instant.MIN);

    private long height = -1;
    private Instant grewAt = Instant.MIN;

    StopDriver(
            NodeSettings settings,
            LocalChain chain,
            PeerTable peers,
            ReadinessView readiness,
            MemberActivity activity,
            Step<NodeEffect> step) {
        this.own = settings.local().signer().publicKey();
        this.genesis = settings.genesis();
        this.chain = chain;
        this.peers = peers;
        this.readiness = readiness;
        this.activity = activity;
        this.startHeight = chain.height();
        this.step = step;
        this.stopping = new Stopping(own);
    }

    void start() {
        take(new StopEvent.Started());
    }

    void told(Duration grace) {
        take(new StopEvent.Told(grace));
    }

    void timedOut(StopTimer timer) {
        take(new StopEvent.TimerFired(timer));
    }

    /** Handles a shutdown message from an authenticated peer. */
    void received(ConnectionId from, StopMessage message) {
        peers.peer(from)
                .flatMap(PeerInfo::publicKey)
                .ifPresent(key -> take(new StopEvent.Received(key, message)));
    }

    /** Treats the height of a peer of an earlier release as its answer. A peer that just started is not signing yet. */
    void toldHeight(ConnectionId from, long told) {
        peers.status(from)
                .filter(status -> !status.peer().hasCapability(Capability.STOPPING))
                .ifPresent(status -> {
                    boolean keepsUp =
                            told >= chain.height() && isOver(status.connectedSince(), SETTLES);
                    status.peer()
                            .publicKey()
                            .ifPresent(key -> take(new StopEvent.Probed(key, keepsUp)));
                });
    }

    /** Handles a connection that has opened or closed. */
    void connectionsChanged(PeerInfo peer) {
        noticePart();
        peer.publicKey()
                .filter(key -> peers.connection(NodeId.of(key)).isEmpty())
                .ifPresent(key -> take(new StopEvent.Disconnected(key)));
    }

    /** Records whether the chain has grown. */
    void recheck() {
        if (chain.height() != height) {
            height = chain.height();
            grewAt = step.now();
            noticePart();
        }
    }

    /** Returns the masternodes that are waiting to shut down, including this one. */
    Collection<WaitingMember> waiting() {
        return stopping.waiting();
    }

    private boolean noticePart() {
        boolean takesPart = chain.members().contains(own) && readiness.at(step.now()).ready();
        apartSince = takesPart ? Optional.empty() : Optional.of(apartSince.orElseGet(step::now));
        return takesPart;
    }

    private void take(StopEvent event) {
        stopping.step(event, surroundings(), step.now()).forEach(this::perform);
    }

    private Surroundings surroundings() {
        SortedSet<PublicKey> asked = new TreeSet<>();
        SortedSet<PublicKey> unaware = new TreeSet<>();
        for (ConnectionId connection : peers.ready()) {
            PeerInfo peer = peers.peer(connection).orElseThrow();
            SortedSet<PublicKey> group = peer.hasCapability(Capability.STOPPING) ? asked : unaware;
            peer.publicKey().filter(chain.members()::contains).ifPresent(key -> group.add(key));
        }
        Duration untilNextBlock =
                Duration.between(step.now(), genesis.slotTime(chain.height() + 1));
        boolean takesPart = noticePart() && readiness.hasHeardQuorum() && canVoteIn(untilNextBlock);
        return new Surroundings(
                chain.members(), takesPart, isNeeded(), asked, unaware, untilNextBlock);
    }

    /** A restarted node is ready before it has the next block's payments. A precommit shows that it has caught up. */
    private boolean canVoteIn(Duration time) {
        return activity.lastSignedHeight(own) > startHeight
                || time.compareTo(Stopping.BETWEEN_BLOCKS) >= 0;
    }

    private boolean isNeeded() {
        Duration blockDue = Duration.ofSeconds(genesis.blockIntervalSeconds());
        return chain.members().contains(own)
                && !readiness.isHalted()
                && apartSince.filter(since -> isOver(since, LINKS_COME_BACK)).isEmpty()
                && !isOver(grewAt, blockDue.plus(STANDS_STILL));
    }

    private boolean isOver(Instant since, Duration time) {
        return since.equals(Instant.MIN) || since.plus(time).isBefore(step.now());
    }

    private void perform(StopEffect effect) {
        switch (effect) {
            case StopEffect.Send(List<PublicKey> to, StopMessage message) -> send(to, message);
            case StopEffect.Probe(List<PublicKey> members) -> send(members, new GetChainStatus());
            case StopEffect.Arm(StopTimer timer, Duration after) ->
                    step.add(new NodeEffect.Arm(new NodeTimer.Stopping(timer), after));
            case StopEffect.Wait(int lacking) -> step.add(new NodeReport.WaitsToStop(lacking));
            case StopEffect.Stop(var reason) -> {
                step.add(new NodeReport.Stops(reason));
                step.add(new NodeEffect.Stop(reason));
            }
        }
    }

    private void send(List<PublicKey> to, Message message) {
        List<ConnectionId> connections =
                to.stream().flatMap(key -> peers.connection(NodeId.of(key)).stream()).toList();
        if (!connections.isEmpty()) {
            step.add(new Act.Send(connections, message));
        }
    }
}

package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.finality.Finality;
import io.timecoin.node.heartbeat.HeartbeatView;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.peers.Direction;
import io.timecoin.node.peers.PeerEvent;
import io.timecoin.node.peers.PeerInfo;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.rules.Motions;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.GenesisMessage;
import io.timecoin.node.wire.MasternodeMessage.SlotCount;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.WireLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The whole node as one deterministic state machine: it takes an event and the time, and returns effects in the order
 * in which they must be performed. It uses no clock, thread, socket or disk. A single owner thread calls it, one event
 * at a time.
 *
 * <p>It composes the peer table, block sync, consensus, finality, heartbeats, recovery and coordinated shutdown.
 */
public final class NodeCore {
    private final Step<NodeEffect> step = new Step<>();
    private final PeerPerformer performer =
            new PeerPerformer(step, this::ready, this::gone, this::received);
    private final MemberActivity activity;
    private final PublicKey own;
    private final LocalChain chain;
    private final PeerTable peers;
    private final PassingOn passing;
    private final Presence presence;
    private final ConsensusPeers consensusPeers;
    private final FinalityDriver finality;
    private final MemberNotices notices;
    private final SeatWatch seats;
    private final RulesDriver rules;
    private final HeightDriver driver;
    private final ConsensusRouter consensus;
    private final HeartbeatDriver heartbeats;
    private final SyncDriver sync;
    private final PeerHeights peerHeights;
    private final RecoveryDriver recovery;
    private final StopDriver stopping;
    private final CompactProposals proposals;
    private final ChainMessages chainMessages;
    private final StatusView statusView;
    private final MessageRouter router;
    private MemberSet membersSeen;

    /** Creates a node that resumes from its stored state. It does nothing until {@link NodeEvent.Started}. */
    public NodeCore(NodeSettings settings, SignatureVerifier signatures, StoredChain found) {
        chain = new LocalChain(settings, signatures, found, step);
        Duration interval = Duration.ofSeconds(settings.genesis().blockIntervalSeconds());
        activity = new MemberActivity();
        BlockBudget budget = new BlockBudget(interval);
        peers =
                new PeerTable(
                        settings.peers(),
                        settings.local(),
                        signatures,
                        chain.members().members().stream().map(Member::nodeId).toList());
        own = settings.local().signer().publicKey();
        passing = new PassingOn(own, chain, peers, step);
        presence = new Presence(own, chain, peers, step);
        consensusPeers = new ConsensusPeers(peers, step);
        finality =
                new FinalityDriver(
                        settings,
                        chain,
                        found.finality(),
                        new FinalityPeers(peers, chain, step),
                        passing,
                        signatures,
                        budget,
                        activity,
                        this::mayApprove,
                        step);
        notices =
                new MemberNotices(
                        settings.local().signer(),
                        signatures,
                        chain,
                        peers,
                        passing,
                        presence,
                        step);
        heartbeats =
                new HeartbeatDriver(settings, signatures, chain, peers, passing, activity, step);
        seats =
                new SeatWatch(
                        settings,
                        found,
                        chain,
                        finality.state(),
                        activity,
                        notices,
                        presence,
                        heartbeats.standbys(),
                        step);
        rules = new RulesDriver(settings, chain, peers, seats, notices, step);
        driver =
                new HeightDriver(
                        settings,
                        chain,
                        finality,
                        rules,
                        found,
                        consensusPeers,
                        activity,
                        budget,
                        step);
        consensus = new ConsensusRouter(own, signatures, chain, driver, passing, step);
        peerHeights = new PeerHeights(peers, chain, step);
        QueryResponder responder = new QueryResponder(chain, finality);
        membersSeen = chain.members();
        ConflictingVoters conflicting = new ConflictingVoters(chain, peers, consensus);
        sync =
                new SyncDriver(
                        settings,
                        found,
                        chain,
                        finality,
                        driver,
                        consensus,
                        conflicting,
                        activity,
                        step);
        recovery = new RecoveryDriver(settings, signatures, chain, driver, finality, sync, step);
        ReadinessView readiness =
                new ReadinessView(own, chain, peers, presence, driver, sync, finality);
        stopping = new StopDriver(settings, chain, peers, readiness, activity, step);
        proposals =
                new CompactProposals(
                        finality.state().contents()::pending, finality::requestProposed, step);
        chainMessages =
                new ChainMessages(
                        chain,
                        peers,
                        consensusPeers,
                        consensus,
                        proposals,
                        driver,
                        sync,
                        conflicting,
                        stopping,
                        responder,
                        step);
        router =
                new MessageRouter(
                        chain,
                        peers,
                        performer,
                        chainMessages,
                        driver,
                        finality,
                        heartbeats,
                        notices,
                        passing,
                        stopping,
                        responder,
                        GenesisMessage.GenesisText.of(settings.genesis().toJson()),
                        step);
        HeartbeatStatus heard = new HeartbeatStatus(heartbeats, activity);
        statusView = new StatusView(settings, chain, peers, driver, heard, readiness, stopping);
    }

    /** Handles one event at the given time and returns the effects to perform, in order. */
    public List<NodeEffect> step(NodeEvent event, Instant now) {
        step.begin(now);
        chain.beginStep();
        switch (event) {
            case NodeEvent.Started() -> start();
            case NodeEvent.Peers(PeerEvent peerEvent) ->
                    performer.perform(peers.step(peerEvent, now));
            case NodeEvent.Submitted(long ticket, Transaction transaction) ->
                    finality.submitted(ticket, transaction);
            case NodeEvent.RolloutKnown(boolean isFinal) -> rules.rolloutKnown(isFinal);
            case NodeEvent.RecoveryRequested(long ticket, var request) ->
                    recovery.requested(ticket, request);
            case NodeEvent.RecoveriesAccepted(var ids) -> recovery.configure(ids);
            case NodeEvent.Endorsed(var masternodes) -> seats.endorsed(masternodes);
            case NodeEvent.ToldToStop(Duration grace) -> stopping.told(grace);
            case NodeEvent.TimerFired(NodeTimer timer) -> timerFired(timer);
        }
        goOn();
        return step.end();
    }

    /** Returns the node's status at the given time. */
    public NodeStatus status(Instant now) {
        Motions motions = seats.motions(now);
        return statusView.status(
                now, isSynced(), sync.status(now), rules.status(motions), seats.status(motions));
    }

    /** Returns the mempool and the state of transactions and outputs. Only the owner thread may use it. */
    public Finality finality() {
        return finality.state();
    }

    /** Returns the heartbeat state of each voter of the next height. */
    public List<HeartbeatView> heartbeats() {
        return heartbeats.view();
    }

    /** Returns the number of slots that the chain has missed. */
    public long missedSlots() {
        return driver.missedSlots().count();
    }

    /** Returns the voters and standbys of the next height. */
    public Membership membership() {
        return chain.membership();
    }

    /** Returns the committed block at a height with its certificate, even if it is not on disk yet. */
    public Optional<CertifiedBlock> block(long height) {
        return chain.block(height);
    }

    /** Returns the statement and record that this node has signed in a recovery. */
    public RecoveryState recovery() {
        return chain.recovery().state();
    }

    /** Returns the recoveries of this node's chain up to its head, oldest first. */
    public List<RecoveryId> recoveries() {
        return chain.recovery().reached();
    }

    private void start() {
        step.add(new NodeReport.Restored(chain.height(), chain.head().hash()));
        driver.requireRules(chain.rulesNumber());
        recovery.start();
        finality.start();
        sync.start();
        stopping.start();
        presence.watch();
        heartbeatDue();
    }

    private void timerFired(NodeTimer timer) {
        switch (timer) {
            case NodeTimer.Peers(var peerTimer) ->
                    performer.perform(peers.step(new PeerEvent.TimerFired(peerTimer), step.now()));
            case NodeTimer.Consensus(var timeout) -> driver.timedOut(timeout);
            case NodeTimer.Finality(var finalityTimer) -> finality.timedOut(finalityTimer);
            case NodeTimer.Sync(var syncTimer) -> sync.timedOut(syncTimer);
            case NodeTimer.Stopping(var stopTimer) -> stopping.timedOut(stopTimer);
            case NodeTimer.HeartbeatDue() -> heartbeatDue();
            case NodeTimer.PresenceDue() -> {
                if (presence.due()) {
                    notices.repeat();
                }
            }
            case NodeTimer.SlotOpens(long height) -> driver.slotDue(height);
        }
    }

    private void heartbeatDue() {
        heartbeats.due(new SlotCount(chain.height(), driver.missedSlots().count()), isSynced());
        rules.heartbeatDue();
        finality.probe();
        peerHeights.ask();
        recovery.askForBlocks();
    }

    /** Runs after every event: lets each component act on the new state, and starts the next height if possible. */
    private void goOn() {
        noticeCommitted();
        chainMessages.recheck();
        driver.recheck();
        driver.skipAbsentLeaders(presence::cannotPropose);
        noticeCommitted();
        recovery.recheck();
        noticeMembers();
        stopping.recheck();
        passing.recheck();
        sync.recheck();
        heartbeats.recheck(isSynced());
        if (!sync.isIdle()) {
            return;
        }
        peerHeights.recheck();
        long next = chain.height() + 1;
        if (!driver.isDeciding(next)
                && (sync.hasHeardQuorum() || !driver.abstention().needsQuorum())) {
            driver.begin();
            consensus.begun(next);
        }
    }

    private void noticeCommitted() {
        for (Block block : chain.takeCommitted()) {
            finality.committed(block);
            rules.committed(block);
            heartbeats.membersChanged();
        }
    }

    /** Applies a change of the voter set to the peer table, block sync and the message size limits. */
    private void noticeMembers() {
        MemberSet members = chain.members();
        if (members.equals(membersSeen)) {
            return;
        }
        members.members().stream()
                .map(Member::publicKey)
                .filter(key -> !membersSeen.contains(key))
                .forEach(key -> activity.joined(key, chain.height()));
        membersSeen = members;
        SortedSet<NodeId> nodes = new TreeSet<>();
        members.members().forEach(member -> nodes.add(member.nodeId()));
        performer.perform(peers.step(new PeerEvent.MembersChanged(nodes), step.now()));
        sync.membersChanged(members, nodes);

        presence.watch();
        for (ConnectionId connection : peers.ready()) {
            peers.peer(connection).ifPresent(peer -> allowLines(connection, peer));
        }
    }

    private boolean mayApprove() {
        return sync.isIdle() && driver.mayApprove();
    }

    private boolean isSynced() {
        return sync.hasCaughtUp()
                && !driver.isHalted()
                && sync.conflict().isEmpty()
                && !(sync.awaitsFirstAnswers() && peers.hasConfiguredPeers());
    }

    private void ready(ConnectionId connection, PeerInfo peer) {
        allowLines(connection, peer);
        notices.peerReady(connection, peer);
        heartbeats.peerReady(connection, peer);
        finality.peerReady(connection, peer);
        if (consensusPeers.speaksConsensus(connection)) {
            peer.nodeId().ifPresent(node -> sync.peerReady(connection, node, isMember(peer)));
        }
        stopping.connectionsChanged(peer);
    }

    /**
     * Only voters, configured peers and, on a non-voter, dialled peers may send blocks: a syncing node may know none of
     * the current voters, while a voter dials untrusted peers too.
     */
    private void allowLines(ConnectionId connection, PeerInfo peer) {
        boolean isChosen =
                peers.isConfigured(connection)
                        || (peer.direction() == Direction.OUTBOUND && !chain.isVoter(own));
        boolean servesBlocks = isMember(peer) || (isChosen && !peer.isReference());
        performer.allowLines(
                connection,
                peer,
                servesBlocks ? WireLimits.LINE_BYTES : WireLimits.STRANGER_LINE_BYTES);
    }

    private boolean isMember(PeerInfo peer) {
        return peer.publicKey().filter(chain::isVoter).isPresent();
    }

    private void gone(ConnectionId connection, PeerInfo peer) {
        consensus.forget(connection);
        consensusPeers.forget(connection);
        proposals.forget(connection);
        passing.forget(connection);
        presence.gone(peer);
        sync.peerGone(connection);
        stopping.connectionsChanged(peer);
    }

    private void received(ConnectionId from, Message message) {
        router.received(from, message);
    }
}

package io.timecoin.node.core;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.consensus.ConsensusStep;
import io.timecoin.node.consensus.ConsensusView;
import io.timecoin.node.core.consensus.ConsensusDriver;
import io.timecoin.node.core.heartbeat.HeartbeatStatus;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeersSnapshot;
import io.timecoin.node.peers.api.PeersSnapshot.PeerCounters;
import io.timecoin.node.peers.api.PeersSnapshot.PeerStatus;
import io.timecoin.node.shutdown.PendingShutdown;
import io.timecoin.node.status.JoinString;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.Seats;
import io.timecoin.node.status.TierActivity;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Builds the node's status (api.md, Status) from in-memory state. */
final class StatusView {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double MILLIS_PER_SECOND = 1e3;

    /** The join string names a block whose height is a multiple of this. */
    private static final long CHECKPOINT_INTERVAL = 100;

    private final NodeSettings settings;
    private final LocalChain chain;
    private final PeerTable peers;
    private final ConsensusDriver driver;
    private final HeartbeatStatus heartbeats;
    private final ReadinessCheck readiness;
    private final ShutdownDriver shutdown;
    private Optional<NodeStatus.RecentBlock> checkpoint = Optional.empty();

    StatusView(
            NodeSettings settings,
            LocalChain chain,
            PeerTable peers,
            ConsensusDriver driver,
            HeartbeatStatus heartbeats,
            ReadinessCheck readiness,
            ShutdownDriver shutdown) {
        this.settings = settings;
        this.chain = chain;
        this.peers = peers;
        this.driver = driver;
        this.heartbeats = heartbeats;
        this.readiness = readiness;
        this.shutdown = shutdown;
    }

    NodeStatus status(Instant now, boolean synced, NodeStatus.Sync sync, NodeStatus.Rules rules, Seats seats) {
        LocalNode local = settings.local();
        Instant startedAt = Instant.ofEpochMilli(local.startMillis());
        PeersSnapshot snapshot = peers.snapshot();
        return new NodeStatus(
                local.version(),
                settings.commit(),
                local.network(),
                Handshake.PROTOCOL_VERSION,
                local.id().toHex(),
                local.name(),
                tier(local.signer().publicKey()),
                startedAt,
                seconds(startedAt, now),
                synced,
                driver.halted(),
                snapshot.clockOffset(chain::isVoter).toMillis(),
                readiness.at(now),
                readiness.payments(),
                sync,
                chainStatus(),
                consensusStatus(now),
                handshakes(snapshot.counters()),
                snapshot.counters().connectionsLost(),
                snapshot.peers().stream().map(peer -> peerStatus(peer, now)).toList(),
                peers.flapping(now),
                shutdown.waiting().stream().map(this::waiting).toList(),
                rules,
                seats,
                joinString(),
                Optional.empty(),
                NodeStatus.EarlyBlocks.UNTOLD);
    }

    /** Returns the join string. Its checkpoint is stable for many blocks, so it does not change while being shared. */
    private Optional<String> joinString() {
        List<String> addresses = peers.seedAddresses().stream().map(PeerAddress::toString).toList();
        if (addresses.isEmpty()) {
            return Optional.empty();
        }
        long height = chain.height() - chain.height() % CHECKPOINT_INTERVAL;
        if (checkpoint.isEmpty() || checkpoint.get().height() != height) {
            checkpoint = chain.block(height).map(CertifiedBlock::certificate).map(StatusView::recent);
        }
        return Optional.of(
                JoinString.of(
                        settings.local().network(),
                        chain.chainId().toHex(),
                        checkpoint.map(NodeStatus.RecentBlock::height).orElse(chain.height()),
                        checkpoint.map(NodeStatus.RecentBlock::hash).orElse(chain.head().hash().toHex()),
                        addresses,
                        chain.recovery().reached().stream().map(RecoveryId::toString).toList()));
    }

    private String tier(PublicKey own) {
        return chain.membership()
                .registered()
                .find(own)
                .map(member -> member.tier().wireName())
                .orElse(NodeStatus.NO_TIER);
    }

    private NodeStatus.Chain chainStatus() {
        return new NodeStatus.Chain(
                chain.chainId().toHex(),
                chain.height(),
                chain.head().hash().toHex(),
                Optional.of(chain.schedule().slotOf(chain.head().time())),
                driver.missedSlots().count(),
                chain.recentCertificates().stream().map(StatusView::recent).toList());
    }

    private static NodeStatus.RecentBlock recent(CommitCertificate of) {
        return new NodeStatus.RecentBlock(of.height(), of.block().toHex(), of.utxo().toHex());
    }

    private NodeStatus.Consensus consensusStatus(Instant now) {
        Optional<ConsensusView> view = driver.view();
        PublicKey leader = view.map(ConsensusView::leader).orElseGet(() -> chain.next().leader(0));
        List<TierActivity> tiers = heartbeats.tiers(now);
        return new NodeStatus.Consensus(
                tiers.stream().mapToInt(TierActivity::active).sum(),
                chain.members().size(),
                chain.members().quorum(),
                chain.height() + 1,
                view.map(ConsensusView::round).orElse(0),
                view.map(ConsensusView::step).orElse(ConsensusStep.IDLE).displayName(),
                NodeId.of(leader).toHex(),
                heartbeats.members(now),
                tiers);
    }

    private static NodeStatus.Handshakes handshakes(PeerCounters counters) {
        return new NodeStatus.Handshakes(
                counters.begun(),
                counters.completed(),
                counters.failed(),
                counters.refused(),
                counters.duplicates(),
                counters.failedWithUnknownPeers());
    }

    private NodeStatus.Peer peerStatus(PeerStatus peer, Instant now) {
        return new NodeStatus.Peer(
                peer.peer().nodeId().map(NodeId::toHex).orElse(""),
                name(peer),
                peer.peer().address().toString(),
                switch (peer.peer().direction()) {
                    case INBOUND -> NodeStatus.Direction.INBOUND;
                    case OUTBOUND -> NodeStatus.Direction.OUTBOUND;
                },
                peer.peer().encrypted(),
                seconds(peer.connectedSince(), now),
                peer.height().orElse(0),
                peer.peer().version(),
                peer.roundTrip().map(trip -> trip.toNanos() / NANOS_PER_MILLI),
                peer.pongs(),
                peer.missedPongs());
    }

    private NodeStatus.WaitingToStop waiting(PendingShutdown waiting) {
        PublicKey key = waiting.member();
        return new NodeStatus.WaitingToStop(
                NodeId.of(key).toHex(),
                chain.members().find(key).map(Member::name).orElse(""),
                waiting.since(),
                waiting.lacking());
    }

    /** Prefers a masternode's registered name, because the name that a peer reports is untrusted. */
    private String name(PeerStatus peer) {
        return peer.peer()
                .publicKey()
                .flatMap(chain.membership().registered()::find)
                .map(Member::name)
                .orElse(peer.peer().name());
    }

    private static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toMillis() / MILLIS_PER_SECOND;
    }
}

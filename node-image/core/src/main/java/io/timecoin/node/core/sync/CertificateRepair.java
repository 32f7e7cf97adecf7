package io.timecoin.node.core.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.commit.Verification;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.core.consensus.ConsensusRouter;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.core.state.StoredChain;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import io.timecoin.node.sync.SyncSettings;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlockData;
import io.timecoin.node.wire.ExtensionMessage.GetCertifiedBlocks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Withholds the forged commit certificates that a store may hold, and fetches them again. A backfill stores such a
 * certificate with a true block if it cannot know the voters, and releases before 1.7.0 did so more often.
 *
 * <p>Verifying every certificate of an answer would let a request cost a second of CPU. So only the first and the last
 * are verified, and those that do not look like a quorum's. A peer that refuses another asks for it first the next
 * time, or last if it backfills.
 */
public final class CertificateRepair {
    private final LocalChain chain;
    private final PeerTable peers;
    private final BackfillCheck check;
    private final long startHeight;
    private final Duration requestTimeout;
    private final Step<NodeEffect> step;

    /** The height that each peer was asked for and has not sent. */
    private final Map<ConnectionId, Long> asked = new TreeMap<>();

    private Instant askedAt = Instant.MIN;
    private int turn;

    /** Must be created at startup: the node verifies the certificates of all later blocks as it commits them. */
    public CertificateRepair(
            NodeSettings settings,
            StoredChain found,
            LocalChain chain,
            ConsensusRouter consensus,
            PeerTable peers,
            Step<NodeEffect> step) {
        this.chain = chain;
        this.peers = peers;
        this.check = new BackfillCheck(settings.genesis(), found, chain, consensus);
        this.startHeight = chain.height();
        this.requestTimeout = settings.sync().requestTimeout();
        this.step = step;
    }

    /** Returns the blocks of an answer up to the first forged certificate, and requests that from another peer. */
    public List<CertifiedBlock> servable(ConnectionId requester, List<CertifiedBlock> blocks) {
        for (int i = 0; i < blocks.size(); i++) {
            CertifiedBlock block = blocks.get(i);
            if ((i == 0 || i == blocks.size() - 1 || isUnusual(block.certificate())) && isForged(block)) {
                request(block.height(), requester);
                return blocks.subList(0, i);
            }
        }
        return blocks;
    }

    /** A peer ignores a whole answer in which a voter is repeated, so it would never ask for that block first. */
    private static boolean isUnusual(CommitCertificate certificate) {
        long voters = certificate.signatures().stream().map(CommitSignature::voter).distinct().count();
        return voters == 0 || voters < certificate.signatures().size() || certificate.round() == RecoveryId.ROUND;
    }

    private boolean isForged(CertifiedBlock stored) {
        return stored.height() > 0 && stored.height() < startHeight && check.faultOf(stored).isPresent();
    }

    private void request(long height, ConnectionId requester) {
        List<ConnectionId> others = new ArrayList<>(peers.ready(peer -> peer.hasCapability(Capability.CONSENSUS)));
        others.remove(requester);
        if (!others.isEmpty() && !Cooldown.isRunning(askedAt, requestTimeout, step.now())) {
            ConnectionId peer = others.get(Math.floorMod(turn++, others.size()));
            askedAt = step.now();
            asked.put(peer, height);
            step.add(
                    new NodeAction.Send(
                            peer, new GetCertifiedBlocks(height, height + SyncSettings.BLOCKS_PER_REQUEST - 1)));
        }
    }

    /** Takes the true certificates from an answer, and returns whether it is one to a request of this class. */
    public boolean received(ConnectionId from, List<CertifiedBlockData> blocks) {
        if (blocks.isEmpty() || !asked.remove(from, blocks.getFirst().block().height())) {
            return false;
        }
        for (CertifiedBlockData offered : blocks) {
            if (ConsensusWire.parse(offered.certificate())
                    instanceof Verification.Ok<CommitCertificate>(var certificate)) {
                replaceIfForged(certificate);
            }
        }
        return true;
    }

    private void replaceIfForged(CommitCertificate certificate) {
        chain.block(certificate.height())
                .filter(stored -> stored.block().hash().equals(certificate.block()))
                .filter(stored -> isForged(stored) && !isForged(new CertifiedBlock(stored.block(), certificate)))
                .ifPresent(_ -> step.add(new Write.ReplaceCertificate(certificate)));
    }

    public void peerGone(ConnectionId peer) {
        asked.remove(peer);
    }
}

package io.timecoin.node.core.sync;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ExtensionMessage.GetChainStatus;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the chain height of each peer. A voter that signed a block has it, voters also report their height in
 * heartbeats, and non-voters are polled.
 */
public final class PeerHeights {
    private final PeerTable peers;
    private final LocalChain chain;
    private final Step<NodeEffect> step;

    private Optional<CommitCertificate> newest = Optional.empty();

    public PeerHeights(PeerTable peers, LocalChain chain, Step<NodeEffect> step) {
        this.peers = peers;
        this.chain = chain;
        this.step = step;
    }

    /** Updates the heights of the head's signers, since more signatures may have arrived. */
    public void recheck() {
        Optional<CommitCertificate> certificate = chain.newestCertificate();
        if (!certificate.equals(newest)) {
            certificate.ifPresent(this::signed);
            newest = certificate;
        }
    }

    /** Both certificates are sorted by voter, so a single scan finds the new signers. */
    private void signed(CommitCertificate certificate) {
        List<CommitSignature> known =
                newest.filter(before -> before.height() == certificate.height())
                        .map(CommitCertificate::signatures)
                        .orElse(List.of());
        int next = 0;
        for (CommitSignature signed : certificate.signatures()) {
            if (next < known.size() && known.get(next).equals(signed)) {
                next++;
            } else {
                peers.connection(signed.voter()).ifPresent(peer -> peers.updateHeight(peer, certificate.height()));
            }
        }
    }

    /** Requests the chain status of the peers that are not voters. */
    public void pollNonVoters() {
        List<ConnectionId> followers =
                peers.ready(peer ->
                        peer.hasCapability(Capability.CONSENSUS) && peer.publicKey().filter(chain::isVoter).isEmpty());
        NodeAction.Send.toAll(followers, new GetChainStatus()).ifPresent(step::add);
    }
}

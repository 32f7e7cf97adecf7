package io.timecoin.node.core.finality;

import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.wire.Capability;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether a payment may have more than 25 ancestors in the mempool (finality.md, Chains of payments). Release
 * 1.0.0 rejects such a payment even if it is final, and could not vote for its block. So the limit applies as long as
 * any masternode runs that release or can be rolled back to it.
 */
final class AncestorLimitPolicy {
    private final PublicKey own;
    private final LocalChain chain;
    private final boolean beganEmpty;

    /** Whether each masternode announced {@link Capability#CHAINS} in its last handshake. */
    private final Map<PublicKey, Boolean> supports = new TreeMap<>();

    private boolean sawEarlierRelease;

    AncestorLimitPolicy(PublicKey own, LocalChain chain) {
        this.own = own;
        this.chain = chain;
        this.beganEmpty = chain.height() == 0;
    }

    void peerReady(PeerInfo peer) {
        peer.publicKey()
                .filter(chain::isVoter)
                .ifPresent(key -> {
                    supports.put(key, peer.hasCapability(Capability.CHAINS));
                    sawEarlierRelease |= !peer.hasCapability(Capability.CHAINS);
                });
    }

    /** Whether this node admits and approves new payments with more than 25 ancestors. */
    boolean areAllowed() {
        return chain.rules().allowsLongChains() || isNewNetwork();
    }

    /** Whether a block may include such payments once they are final. Release 1.0.0 could not vote for that block. */
    boolean fitBlocks() {
        return chain.rules().allowsLongChains() || others().allMatch(key -> supports.getOrDefault(key, true));
    }

    /**
     * A new network has no earlier image to roll back to, so it need not wait for the rule set to activate. A payment
     * needs a quorum that considers the network new, and the masternodes of an upgraded network start with blocks.
     */
    private boolean isNewNetwork() {
        return beganEmpty
                && chain.membership().number() == 0
                && !sawEarlierRelease
                && others().allMatch(supports::containsKey);
    }

    private Stream<PublicKey> others() {
        return chain.members().members().stream().map(Member::publicKey).filter(key -> !key.equals(own));
    }
}

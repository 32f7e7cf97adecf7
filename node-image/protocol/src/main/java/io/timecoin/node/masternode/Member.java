package io.timecoin.node.masternode;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;

/**
 * A registered masternode.
 *
 * @param name a display name, such as {@code gold-0}; no rule depends on it
 * @param rewardAddress the address that receives its share of each block reward
 */
public record Member(PublicKey publicKey, MasternodeTier tier, String rewardAddress, String name) {
    public NodeId nodeId() {
        return NodeId.of(publicKey);
    }
}

package io.timecoin.node.wire;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.masternode.MasternodeTier;
import java.util.List;
import java.util.Optional;

/** Messages about masternodes and their heartbeats. */
public sealed interface MasternodeMessage extends Message {
    /** A masternode as protocol v1 describes it to others. */
    record MasternodeInfo(String address, String rewardAddress, MasternodeTier tier, PublicKey publicKey) {}

    record GetMasternodes() implements MasternodeMessage {}

    record MasternodesResponse(List<MasternodeInfo> masternodes) implements MasternodeMessage {
        public MasternodesResponse {
            masternodes = List.copyOf(masternodes);
        }
    }

    record MasternodeAnnouncement(String address, String rewardAddress, MasternodeTier tier, PublicKey publicKey)
            implements MasternodeMessage {}

    /**
     * A masternode's heartbeat.
     *
     * @param slots the masternode's count of missed slots; reference nodes neither send nor read it
     */
    record HeartbeatBroadcast(
            String masternodeAddress,
            long sequenceNumber,
            long timestamp,
            PublicKey masternodePubkey,
            Signature signature,
            Optional<SlotCount> slots)
            implements MasternodeMessage {}

    /**
     * The number of slots that a masternode counts as missed.
     *
     * @param height the masternode's head height, up to which it counts
     */
    record SlotCount(long height, long missed) {}

    record HeartbeatAttestation(
            Hash heartbeatHash,
            String witnessAddress,
            PublicKey witnessPubkey,
            long witnessTimestamp,
            Signature signature)
            implements MasternodeMessage {}
}

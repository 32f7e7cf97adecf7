package io.timecoin.node.core.event;

import io.timecoin.node.consensus.ConsensusTimeout;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.shutdown.ShutdownTimer;
import io.timecoin.node.sync.SyncTimer;

/** Identifies a timer of the node. Arming a timer replaces an equal one. */
public sealed interface NodeTimer {

    /**
     * Whether its work grows with the size of a block, so that messages should not wait for it. Only speed may depend
     * on this.
     */
    default boolean isSlow() {
        return switch (this) {
            case Sync _, SlotOpens _, ExtraBlockAllowed _, ExtraBlockPoll _, ValidationDue _, CommitDue _ -> true;
            case Finality(FinalityTimer timer) -> timer == FinalityTimer.CLEAN;
            case Peers _,
                    Consensus _,
                    Shutdown _,
                    HeartbeatDue _,
                    AttestationsDue _,
                    SpareAttestationDue _,
                    PresenceDue _ ->
                    false;
        };
    }

    record Peers(PeerTimer timer) implements NodeTimer {}

    record Consensus(ConsensusTimeout timeout) implements NodeTimer {}

    record Sync(SyncTimer timer) implements NodeTimer {}

    record Finality(FinalityTimer timer) implements NodeTimer {}

    record Shutdown(ShutdownTimer timer) implements NodeTimer {}

    /** The next heartbeat is due. */
    record HeartbeatDue() implements NodeTimer {}

    /** The batch of attestations between two heartbeats is due. */
    record AttestationsDue() implements NodeTimer {}

    /** The first witnesses of this voter's heartbeat have had their time to attest it. */
    record SpareAttestationDue(PublicKey author) implements NodeTimer {}

    /** The notice is due to be repeated for voters that have no direct connection to this node. */
    record PresenceDue() implements NodeTimer {}

    /** The next slice of a block's validation is due. */
    record ValidationDue() implements NodeTimer {}

    /** This node's turn to commit the decided block of this height has come. */
    record CommitDue(long height) implements NodeTimer {}

    /** The slot of the height opens by the local clock. */
    record SlotOpens(long height) implements NodeTimer {}

    /** The pause after the last commit has passed, so an extra block may follow. */
    record ExtraBlockAllowed() implements NodeTimer {}

    /** A final payment has become old enough for a block, or a request for one is due to be repeated. */
    record ExtraBlockPoll() implements NodeTimer {}
}

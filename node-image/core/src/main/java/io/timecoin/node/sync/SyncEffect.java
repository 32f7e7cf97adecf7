package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.peers.api.ConnectionId;
import java.time.Duration;

/** An effect that block sync asks the rest of the node to perform. */
public sealed interface SyncEffect {
    /** Request this peer's chain height. */
    record RequestStatus(ConnectionId peer) implements SyncEffect {}

    /** Request an inclusive range of blocks from this peer. */
    record RequestBlocks(ConnectionId peer, long startHeight, long endHeight) implements SyncEffect {}

    /** Schedule this timer after the delay, replacing an equal timer. */
    record Arm(SyncTimer timer, Duration delay) implements SyncEffect {}

    /** Store a verified block below the lowest stored one. */
    record StoreBackfilled(CertifiedBlock block) implements SyncEffect {}

    /** Store a verified block that changed the membership, and that the store had lost. */
    record StoreLostChange(CertifiedBlock block) implements SyncEffect {}

    /** Disconnect this peer, which sent an invalid block or none of the blocks it advertised. */
    record Disconnect(ConnectionId peer, String reason) implements SyncEffect {}
}

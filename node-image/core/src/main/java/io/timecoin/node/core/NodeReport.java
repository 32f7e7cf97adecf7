package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.consensus.ConsensusTimeout;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.peers.PeerReport;
import io.timecoin.node.stopping.StopReason;
import java.time.Duration;

/** What a person would want to read or a metric to count. */
public sealed interface NodeReport extends Act {
    record Peers(PeerReport report) implements NodeReport {}

    /** The node goes on from this block of its own store. */
    record Restored(long height, Hash hash) implements NodeReport {}

    /**
     * The height was decided while this node took part.
     *
     * @param signatures precommits in the certificate so far
     * @param afterSlot from the opening of the slot to the commit
     * @param missed whether the next slot had opened already
     */
    record BlockCommitted(
            long height, Hash hash, int round, int signatures, Duration afterSlot, boolean missed)
            implements NodeReport {}

    /** The chain follows the rules of this number from this block on. */
    record RulesBegun(long height, int number) implements NodeReport {}

    /** A block has carried a motion. */
    record MotionCarried(long height, Motion motion) implements NodeReport {}

    /** The leader of a round let its time pass, or its block found no quorum. */
    record RoundStarted(long height, int round, String leader) implements NodeReport {}

    /** Consensus waited for something in vain. */
    record TimedOut(ConsensusTimeout timeout) implements NodeReport {}

    /** A vote or proposal goes again to so many peers that were sent it before. */
    record Resent(int peers) implements NodeReport {}

    /** A peer proved a longer chain. */
    record SyncStarted(long head, long target) implements NodeReport {}

    /** A block came from a peer with its certificate. */
    record BlockSynced(long height, Hash hash) implements NodeReport {}

    /** An old block came from a peer, below those that are there. */
    record OldBlockKept(long height) implements NodeReport {}

    /** No peer has proved a longer chain; the node takes part from the next height on. */
    record SyncFinished(long head) implements NodeReport {}

    /** A masternode signed two different things where it may sign one. */
    record EvidenceFound(Evidence evidence) implements NodeReport {}

    /** A message of a ready peer was not used. */
    record MessageRefused(ConnectionId connection, String reason) implements NodeReport {}

    /** A transaction was not passed on to the reference nodes, which more or larger ones would hurt. */
    record TransactionHeldBack(Hash txid) implements NodeReport {}

    /** A certified block does not go onto the outputs of this node, which signs nothing until they are made anew. */
    record OutputsDiffer(long height, String reason) implements NodeReport {}

    record Halted(String reason) implements NodeReport {}

    /** The node has committed a recovery block. */
    record Recovered(RecoveryId id) implements NodeReport {}

    /**
     * The node was told to stop, and the chain cannot spare it yet.
     *
     * @param lacking how many masternodes must come back before; 0 where others stop first
     */
    record WaitsToStop(int lacking) implements NodeReport {}

    record Stops(StopReason reason) implements NodeReport {}
}

package io.timecoin.node.rpc;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.finality.Finality;
import io.timecoin.node.finality.api.SubmissionOutcome;
import io.timecoin.node.heartbeat.HeartbeatView;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.recovery.RecoveryAnswer;
import io.timecoin.node.recovery.RecoveryRequest;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.store.LedgerIndex;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What the HTTP side asks of the node. Calls come from virtual threads and may wait for the owner thread; a call that
 * takes too long is interrupted and its client is told that the node does not answer.
 *
 * <p>Any method may throw {@link NodeUnavailableException} when the node cannot answer now.
 */
public interface NodeQuery {
    /** A snapshot by the owner thread, taken now; reads no disk. */
    NodeStatus status() throws InterruptedException;

    /** Why pruning or a migration has failed, until a retry succeeds. */
    Optional<String> housekeepingFailure();

    /** The masternodes that decide the next height. */
    MemberSet members() throws InterruptedException;

    /** What is known of the heartbeats of those masternodes, in the same order. */
    List<HeartbeatView> heartbeats() throws InterruptedException;

    /** What proves masternodes faulty, read from the disk. */
    List<Evidence> evidence() throws InterruptedException;

    /** A committed block, or nothing above the head. */
    Optional<CertifiedBlock> block(long height) throws InterruptedException;

    /** What proves a committed block, also if this node has not kept the block. */
    Optional<CommitCertificate> certificate(long height) throws InterruptedException;

    /** The height of a committed block by its hash, also if this node has not kept the block. */
    Optional<Long> heightOf(Hash block) throws InterruptedException;

    /** The lowest height above the first block whose block this node has; 1 if it has all. */
    long lowestBlock() throws InterruptedException;

    /**
     * Heights of blocks that changed anything about the masternodes, from the lowest.
     *
     * @param above only higher ones
     */
    List<Long> membershipChanges(long above, int limit) throws InterruptedException;

    /** The network's settings. */
    Genesis genesis();

    /** Where the coins of this node's own key are. */
    Address ownAddress();

    /** The network's id: the hash of its first block, which every signature of a spend binds. */
    Hash chainId();

    /** Outputs that lock the collateral of masternodes. */
    Set<OutPoint> collateral() throws InterruptedException;

    /** Brings a transaction to the network, after those of earlier calls. It does not wait. */
    Submitted submit(Transaction transaction);

    /** What the chain says of transactions and outputs, read from the disk. */
    LedgerIndex money();

    /**
     * Asks what is pending and final, answered by the owner thread.
     *
     * @param question returns immutable data only: it runs on the owner thread, and what it is given stays there
     */
    <T> T finality(Function<Finality, T> question) throws InterruptedException;

    /** Lets formats and chain rules move on to this node's version; there is no way back afterwards. */
    Finalization finalizeVersion() throws InterruptedException;

    /** What the node has stored about recoveries. */
    RecoveryState recovery() throws InterruptedException;

    /** The recoveries of the node's chain up to its head, oldest first. */
    List<RecoveryId> recoveries() throws InterruptedException;

    /** Takes a step of a recovery; the answer comes when its writes are on disk. */
    RecoveryAnswer recover(RecoveryRequest request) throws InterruptedException;

    /** Ends the process cleanly, soon; returns at once. */
    void stop();

    /** A transaction on its way into the mempool. */
    @FunctionalInterface
    interface Submitted {
        /** Waits until it is checked. */
        SubmissionOutcome await() throws InterruptedException;
    }

    /**
     * The outcome of telling a node that its rollout is complete (rollouts.md, When it fails).
     *
     * @param version the version that is final now
     * @param changed false if it was final before, so that nothing was done
     */
    record Finalization(String version, boolean changed) {}
}

package io.timecoin.node.finality.approval;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.ClosingStance;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.status.LockStatus;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of finality that depends on the rule set: what a voter stores and signs for a payment, and how its promises
 * outlast its voter set. Rule set 4 has claims and closing blocks, and the earlier ones have the lock handover.
 */
public interface LockRules {
    /** Restores the state from the store, after the mempool. */
    void start();

    /** Whether its locks show that this node has given up on a payment that is not in the mempool. */
    boolean hasGivenUp(Transaction payment);

    /** Whether this node may have something to sign for a valid payment that it has not signed yet. */
    boolean hasNewVotes(PendingTransaction pending);

    /** Stores the locks for a valid payment, and returns what this node signs for it, now or again. */
    Votes sign(PendingTransaction pending);

    /** Returns what this node has signed for a payment, and may repeat. */
    Votes signed(PendingTransaction pending);

    /** Stores a payment that has become final, since this node may have its only certificate. */
    void certified(PendingTransaction pending);

    /** Stores a final payment without locking its inputs, unless it is stored. */
    void keep(Transaction payment);

    /** Stores a certificate that this node had before a repair. */
    void restore(FinalityCertificate certificate, Transaction payment);

    /**
     * Locks a payment that was final in the backup of a rewind.
     *
     * @param isNewBranch false if the chain has continued without a rewind block
     */
    void lockFinalOfBackup(Transaction payment, boolean isNewBranch);

    /** Takes over the payments of a recovery, in the step that has committed its block. */
    void recovered(FinalityEvent.Recovered stated);

    /** Handles a committed block. Called before {@link #setChanged}. */
    void committed(Block block);

    /** Handles a change of the voter set, with the first block that has been committed since the last event. */
    void setChanged(Block block);

    /** Does the periodic work. */
    void tick();

    /**
     * Lazily returns the payments that may be final on this node's word, and that it has not seen in a block. It may
     * leave out those that could not follow the proposed ones.
     *
     * @param proposed the payments of a closing block, or none
     */
    Stream<Transaction> debts(List<Transaction> proposed);

    /** Whether {@link #debts} may be called now. */
    boolean knowsDebts();

    /** Whether a closing block of this node should hold an uncertified payment, because other voters may owe it. */
    boolean mayBeOwed(PendingTransaction pending);

    /** Returns where this node stands on a closing block. */
    ClosingStance stance(Instant now);

    /**
     * Returns this node's locks for its status.
     *
     * @param isClosing whether it holds payments back for a closing block
     */
    LockStatus status(boolean isClosing);
}

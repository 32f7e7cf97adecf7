package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.finality.api.ClosingStance;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.ForgetList;
import io.timecoin.node.finality.approval.LockRules;
import io.timecoin.node.finality.approval.Votes;
import io.timecoin.node.finality.closing.KnownRivals;
import io.timecoin.node.finality.gate.ApprovalGate;
import io.timecoin.node.finality.gate.ApprovalObstacle;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.status.LockStatus;
import io.timecoin.node.step.Slices;
import io.timecoin.node.step.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The locks of rule sets 1 to 3. A voter approves the first spend of each coin that it sees, and its lock never ends:
 * the {@link LockHandover} passes it on to each later voter set, until rule set 4 activates.
 */
public final class HandoverRules implements LockRules {
    private final BufferedStore store;
    private final ApprovalGate gate;
    private final KnownRivals rivals;
    private final Step<FinalityEffect> step;
    private final LockHandover handover;
    private final UnresolvedLocks unresolved;
    private final DeadPaymentLimit deadPayments;
    private final LockReportLimiter reportRequests = new LockReportLimiter();

    /**
     * @param confirmed the txids of the latest blocks
     */
    public HandoverRules(
            FinalityChain chain,
            TransactionRules rules,
            Optional<Signer> own,
            Mempool mempool,
            Set<Hash> confirmed,
            BufferedStore store,
            ApprovalGate gate,
            KnownRivals rivals,
            Slices slices,
            Step<FinalityEffect> step,
            TakeoverListener listener) {
        this.store = store;
        this.gate = gate;
        this.rivals = rivals;
        this.step = step;
        LockedTransactions locked = new LockedTransactions(store, mempool, confirmed);
        this.handover = new LockHandover(chain, rules, own, store, locked, gate, slices, step, listener);
        this.unresolved = new UnresolvedLocks(chain, mempool, store, locked, rivals, listener::resent, step);
        this.deadPayments = new DeadPaymentLimit(mempool, listener::displaced);
    }

    /** Returns the handover, for its messages and timers. */
    public LockHandover handover() {
        return handover;
    }

    /** Returns whether to answer a request for this node's report now and, if so, counts it. */
    public boolean admitsRequest(long set, PublicKey key, Instant now) {
        return handover.mayRequest(set, key) && reportRequests.admit(key, now);
    }

    /** Replaces the payments that the node's owner agrees to forget. */
    public void name(ForgetList payments) {
        unresolved.name(payments);
    }

    /** Follows the store's latest writes. Call it before the store empties its buffer. */
    public void written() {
        unresolved.written();
    }

    /** Notes whether enough voters have signalled rule set 4. */
    public void setMayActivate(boolean may) {
        unresolved.setMayActivate(may);
    }

    @Override
    public void start() {
        handover.start();
        watchUnresolved();
    }

    @Override
    public boolean hasGivenUp(Transaction payment) {
        return store.lockedAt(payment).isPresent() && !store.awaitsReapproval(payment);
    }

    @Override
    public boolean hasNewVotes(PendingTransaction pending) {
        return !pending.isApproved();
    }

    @Override
    public Votes sign(PendingTransaction pending) {
        if (!mayLock(pending)) {
            rivals.note(pending.transaction());
            return Votes.NONE;
        }
        lock(pending);
        return Votes.APPROVAL;
    }

    @Override
    public Votes signed(PendingTransaction pending) {
        return pending.isApproved() && mayLock(pending) ? Votes.APPROVAL : Votes.NONE;
    }

    private boolean mayLock(PendingTransaction pending) {
        return !store.isLockedOut(pending.transaction());
    }

    private void lock(PendingTransaction pending) {
        if (!pending.isApproved()) {
            // A start loads only recent locks, and must not take an unresolved one for recent.
            // Nor may the activation, which forgets only old ones.
            if (pending.isLocked() || pending.isReturned() || unresolved.isResending()) {
                store.renewLocks(pending.transaction());
            } else {
                store.saveLocks(pending.transaction());
            }
            pending.approve();
        }
        pending.sent(step.now());
    }

    @Override
    public void certified(PendingTransaction pending) {
        handover.certified(pending.txid());
        if (pending.isApproved() || mayLock(pending)) {
            lock(pending);
        } else {
            handover.keep(pending.transaction());
        }
    }

    @Override
    public void keep(Transaction payment) {
        handover.keep(payment);
    }

    @Override
    public void restore(FinalityCertificate certificate, Transaction payment) {
        handover.accept(certificate, payment);
    }

    @Override
    public void lockFinalOfBackup(Transaction payment, boolean isNewBranch) {
        if (isNewBranch) {
            store.lockForReapproval(payment);
        } else {
            store.saveLocks(payment);
        }
    }

    @Override
    public void recovered(FinalityEvent.Recovered stated) {
        handover.recovered(stated);
    }

    @Override
    public void committed(Block block) {
        handover.committed(block);
        unresolved.committed(block);
    }

    @Override
    public void setChanged(Block block) {
        handover.setChanged();
    }

    @Override
    public void tick() {
        handover.tick();
        deadPayments.dropExcess();
        watchUnresolved();
    }

    private void watchUnresolved() {
        if (!gate.obstacles().contains(ApprovalObstacle.NOT_A_VOTER)) {
            unresolved.tick(gate.isPaused());
        }
    }

    @Override
    public Stream<Transaction> debts(List<Transaction> proposed) {
        return unresolved.debts(proposed);
    }

    @Override
    public boolean knowsDebts() {
        return unresolved.knowsDebts();
    }

    @Override
    public boolean mayBeOwed(PendingTransaction pending) {
        return pending.votes() > 0 && rivals.of(pending.txid()).isEmpty();
    }

    @Override
    public ClosingStance stance(Instant now) {
        return new ClosingStance(gate.allowsClosing() && !unresolved.blocksActivation(), false, false);
    }

    @Override
    public LockStatus status(boolean isClosing) {
        return unresolved.status(isClosing);
    }
}

package io.timecoin.node.finality.approval;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.gate.ApprovalGate;
import io.timecoin.node.finality.handover.LockHandover;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingState;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** Batches this node's approvals: locks the inputs first, then signs many transactions with one signature. */
public final class Approvals {
    /**
     * Minimum interval between batches, so that one signature, one message and one disk write cover many transactions.
     * The first approval after an idle period is not delayed.
     */
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(5);

    private final FinalityChain chain;
    private final Hash chainId;
    private final Optional<Signer> own;
    private final Mempool mempool;
    private final BufferedStore store;
    private final ApprovalGate gate;
    private final LockHandover handover;
    private final Step<FinalityEffect> step;
    private final Consumer<ApprovalBatch> signed;
    private final Set<Hash> wished = new LinkedHashSet<>();
    private boolean armed;

    /** Earliest time at which the next batch may be signed. */
    private Instant next = Instant.MIN;

    /** @param signed called with each batch after it is signed and sent */
    public Approvals(
            FinalityChain chain,
            Hash chainId,
            Optional<Signer> own,
            Mempool mempool,
            BufferedStore store,
            ApprovalGate gate,
            LockHandover handover,
            Step<FinalityEffect> step,
            Consumer<ApprovalBatch> signed) {
        this.chain = chain;
        this.chainId = chainId;
        this.own = own;
        this.mempool = mempool;
        this.store = store;
        this.gate = gate;
        this.handover = handover;
        this.step = step;
        this.signed = signed;
    }

    /** Queues a transaction for approval, unless it is already approved; those are resent periodically instead. */
    public void enqueue(PendingTransaction pending) {
        if (own.isPresent() && !pending.isApproved() && wished.add(pending.txid())) {
            arm();
        }
    }

    /** Queues the probe, which is batched and signed with the payments but locks nothing. */
    public void enqueueProbe() {
        wished.add(ApprovalProbe.TXID);
    }

    public void dequeue(Hash txid) {
        wished.remove(txid);
    }

    /**
     * Dequeues a certified transaction, which needs no further approval. Its inputs are still locked, even on full
     * nodes, unless another transaction holds them: a node that stores a certificate must have the transaction after a
     * restart.
     */
    public void certified(PendingTransaction pending) {
        dequeue(pending.txid());
        handover.certified(pending.txid());
        if (pending.isApproved() || mayLock(pending)) {
            lock(pending);
        }
    }

    /** Schedules the next batch if approvals are queued and allowed. */
    public void arm() {
        if (!armed && !wished.isEmpty() && gate.allowsApprovals()) {
            armed = true;
            step.add(new FinalityEffect.Arm(FinalityTimer.APPROVE, untilNext()));
        }
    }

    /** Returns the delay until the next batch, at most the batch interval even if the clock was set back. */
    private Duration untilNext() {
        Instant latest = step.now().plus(BATCH_INTERVAL);
        if (next.isAfter(latest)) {
            return BATCH_INTERVAL;
        }
        return next.isAfter(step.now()) ? Duration.between(step.now(), next) : Duration.ZERO;
    }

    /** Approves the queued transactions; called when the batch timer fires. */
    public void flush() {
        armed = false;
        if (gate.allowsApprovals()) {
            List<Hash> gathered = List.copyOf(wished);
            wished.clear();
            next = step.now().plus(BATCH_INTERVAL);
            approve(gathered);
        }
    }

    /** Resends approvals with a new signature. */
    public void resend(List<Hash> txids) {
        if (gate.allowsApprovals()) {
            approve(txids);
        }
    }

    /** Returns batches that repeat at most {@code limit} of this node's latest approvals, parents first. */
    public List<ApprovalBatch> newest(int limit) {
        if (!gate.allowsRepeats()) {
            return List.of();
        }
        List<Hash> txids =
                mempool.newestFirst().stream()
                        .filter(pending -> pending.isApproved() && isApprovable(pending))
                        .limit(limit)
                        .map(PendingTransaction::txid)
                        .toList();
        return txids.reversed().stream()
                .gather(Gatherers.windowFixed(ApprovalBatch.MAX_TRANSACTIONS))
                .map(batch -> ApprovalBatch.sign(chainId, chain.set(), batch, own.orElseThrow()))
                .toList();
    }

    /** A commit deletes the lock of a rival, while the payments of its block stay in the mempool for a few slices. */
    private boolean isApprovable(PendingTransaction pending) {
        return pending.isUnconfirmed()
                && !(pending.state() instanceof PendingState.Waiting)
                && mayLock(pending);
    }

    /** Locks first, then signs, so that the locks are on disk before the approvals are sent. */
    private void approve(List<Hash> txids) {
        List<Hash> approved = new ArrayList<>();
        for (Hash txid : txids) {
            if (txid.equals(ApprovalProbe.TXID)) {
                approved.add(txid);
            }
            Optional<PendingTransaction> pending = mempool.find(txid);
            if (pending.isPresent() && isApprovable(pending.get())) {
                lock(pending.get());
                approved.add(txid);
            }
        }
        for (int from = 0; from < approved.size(); from += ApprovalBatch.MAX_TRANSACTIONS) {
            int to = Math.min(from + ApprovalBatch.MAX_TRANSACTIONS, approved.size());
            sign(approved.subList(from, to));
        }
    }

    private boolean mayLock(PendingTransaction pending) {
        for (OutPoint spend : pending.transaction().spends()) {
            Optional<OutputLock> lock = store.lock(spend);
            if (lock.isPresent() && !lock.get().txid().equals(pending.txid())) {
                return false;
            }
        }
        return true;
    }

    private void lock(PendingTransaction pending) {
        if (!pending.isApproved()) {
            pending.approve();
            store.saveLocks(pending.transaction());
        }
        pending.sent(step.now());
    }

    private void sign(List<Hash> txids) {
        own.ifPresent(signer -> {
            ApprovalBatch batch = ApprovalBatch.sign(chainId, chain.set(), txids, signer);
            step.add(new FinalityEffect.Approve(batch));
            signed.accept(batch);
        });
    }
}

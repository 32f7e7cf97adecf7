package io.timecoin.node.finality.approval;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.handover.LockHandover;
import io.timecoin.node.finality.pool.Locks;
import io.timecoin.node.finality.pool.PendingState;
import io.timecoin.node.finality.pool.PendingTransaction;
import io.timecoin.node.finality.pool.Pool;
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

/** What this node approves: locked first, then signed, many transactions with one signature. */
public final class Approvals {
    /**
     * From one batch to the next: what comes meanwhile gathers, so that one signature, one message and one disk write serve
     * many. After a pause nothing waits.
     */
    private static final Duration APART = Duration.ofMillis(5);

    private final FinalityChain chain;
    private final Hash chainId;
    private final Optional<Signer> own;
    private final Pool pool;
    private final Locks locks;
    private final LockHandover handover;
    private final Step<FinalityEffect> step;
    private final Consumer<ApprovalBatch> signed;
    private final Set<Hash> wished = new LinkedHashSet<>();
    private boolean armed;

    /** When the next batch may be signed. */
    private Instant next = Instant.MIN;

    /** @param signed takes each batch that was signed and sent */
    public Approvals(
            FinalityChain chain,
            Hash chainId,
            Optional<Signer> own,
            Pool pool,
            Locks locks,
            LockHandover handover,
            Step<FinalityEffect> step,
            Consumer<ApprovalBatch> signed) {
        this.chain = chain;
        this.chainId = chainId;
        this.own = own;
        this.pool = pool;
        this.locks = locks;
        this.handover = handover;
        this.step = step;
        this.signed = signed;
    }

    /** What is approved already is sent again by and by, not at each look. */
    public void wish(PendingTransaction pending) {
        if (own.isPresent() && !pending.isApproved() && wished.add(pending.txid())) {
            arm();
        }
    }

    /** The probe waits and is signed with the payments, but locks nothing. */
    public void wishProbe() {
        wished.add(ApprovalProbe.TXID);
    }

    public void forget(Hash txid) {
        wished.remove(txid);
    }

    /**
     * A certificate makes up for an approval. What is promised to no other transaction is locked all the same, by full nodes
     * too: whoever keeps the certificate has to have the transaction after a restart.
     */
    public void certified(PendingTransaction pending) {
        forget(pending.txid());
        handover.certified(pending.txid());
        if (mayLock(pending)) {
            lock(pending);
        }
    }

    /** Something may be approved now that could not be before. */
    public void arm() {
        if (!armed && !wished.isEmpty() && areAllowed()) {
            armed = true;
            step.add(new FinalityEffect.Arm(FinalityTimer.APPROVE, untilNext()));
        }
    }

    /** Never longer than between two batches, though the clock may have been put back. */
    private Duration untilNext() {
        Instant latest = step.now().plus(APART);
        if (next.isAfter(latest)) {
            return APART;
        }
        return next.isAfter(step.now()) ? Duration.between(step.now(), next) : Duration.ZERO;
    }

    /** Those that have gathered. */
    public void due() {
        armed = false;
        if (areAllowed()) {
            List<Hash> gathered = List.copyOf(wished);
            wished.clear();
            next = step.now().plus(APART);
            approve(gathered);
        }
    }

    /** Sends approvals once more, with a new signature. */
    public void again(List<Hash> txids) {
        if (areAllowed()) {
            approve(txids);
        }
    }

    /** Batches that repeat this node's newest approvals, so many at most, with parents before children. */
    public List<ApprovalBatch> newest(int limit) {
        if (!mayApprove()) {
            return List.of();
        }
        List<Hash> txids =
                pool.newestFirst().stream()
                        .filter(pending -> pending.isApproved() && isApprovable(pending))
                        .limit(limit)
                        .map(PendingTransaction::txid)
                        .toList();
        return txids.reversed().stream()
                .gather(Gatherers.windowFixed(ApprovalBatch.MAX_TRANSACTIONS))
                .map(batch -> ApprovalBatch.sign(chainId, chain.set(), batch, own.orElseThrow()))
                .toList();
    }

    private boolean areAllowed() {
        return mayApprove() && !pool.isBusy(chain.blockBytes());
    }

    private boolean mayApprove() {
        return chain.mayApprove()
                && handover.allowsApprovals()
                && own.filter(signer -> chain.members().contains(signer.publicKey())).isPresent();
    }

    private boolean isApprovable(PendingTransaction pending) {
        return !(pending.state() instanceof PendingState.Waiting) && mayLock(pending);
    }

    /** Locks first, then signs: the locks are on disk before the approvals leave. */
    private void approve(List<Hash> txids) {
        List<Hash> approved = new ArrayList<>();
        for (Hash txid : txids) {
            if (txid.equals(ApprovalProbe.TXID)) {
                approved.add(txid);
            }
            Optional<PendingTransaction> pending = pool.find(txid);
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
            Optional<OutputLock> lock = locks.find(spend);
            if (lock.isPresent() && !lock.get().txid().equals(pending.txid())) {
                return false;
            }
        }
        return true;
    }

    private void lock(PendingTransaction pending) {
        if (!pending.isApproved()) {
            pending.approve();
            for (OutPoint spend : pending.transaction().spends()) {
                locks.add(spend, pending.txid(), lockedAt());
            }
            step.add(new FinalityEffect.Lock(pending.transaction(), lockedAt()));
        }
        pending.sent(step.now());
    }

    private long lockedAt() {
        return step.now().getEpochSecond();
    }

    private void sign(List<Hash> txids) {
        own.ifPresent(signer -> {
            ApprovalBatch batch = ApprovalBatch.sign(chainId, chain.set(), txids, signer);
            step.add(new FinalityEffect.Approve(batch));
            signed.accept(batch);
        });
    }
}

package io.timecoin.node.finality.claims;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.finality.api.ClosingStance;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.approval.LockRules;
import io.timecoin.node.finality.approval.Votes;
import io.timecoin.node.finality.closing.KnownRivals;
import io.timecoin.node.finality.closing.ValidPayments;
import io.timecoin.node.finality.gate.ApprovalGate;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.status.LockStatus;
import io.timecoin.node.step.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The locks of rule set 4 (finality.md).
 *
 * <p>A voter claims the first spend of each coin that it sees in a voter set, and approves a payment only once a quorum
 * has claimed it. Rivals cannot both get there, so all approved payments fit into one chain. They are the voter's
 * debts: it votes for a closing block only if that holds them, and can then forget all its locks.
 */
public final class ClaimRules implements LockRules {
    /** Debts that return to the mempool in one tick, which takes about as long as a rebroadcast. */
    private static final int READMITTED_PER_TICK = 500;

    private final FinalityChain chain;
    private final TransactionRules rules;
    private final Mempool mempool;
    private final BufferedStore store;
    private final ApprovalGate gate;
    private final KnownRivals rivals;
    private final Settlement settlement;
    private final BooleanSupplier isQuorumSteady;
    private final Predicate<PendingTransaction> admitApproval;
    private final Consumer<Transaction> readmit;
    private final Step<FinalityEffect> step;
    private final Debts debts = new Debts();
    private final OpenClaims open;

    /**
     * @param isQuorumSteady whether a quorum has been approving for long enough to complete the payments of an outage
     * @param admitApproval takes room for a new debt, or returns false if the approval must wait
     * @param readmit takes a debt into the mempool, in place of its rivals
     */
    public ClaimRules(
            FinalityChain chain,
            TransactionRules rules,
            Mempool mempool,
            BufferedStore store,
            ApprovalGate gate,
            KnownRivals rivals,
            Settlement settlement,
            BooleanSupplier isQuorumSteady,
            Predicate<PendingTransaction> admitApproval,
            Consumer<Transaction> readmit,
            Step<FinalityEffect> step) {
        this.chain = chain;
        this.rules = rules;
        this.mempool = mempool;
        this.store = store;
        this.gate = gate;
        this.rivals = rivals;
        this.settlement = settlement;
        this.isQuorumSteady = isQuorumSteady;
        this.admitApproval = admitApproval;
        this.readmit = readmit;
        this.step = step;
        this.open = new OpenClaims(store);
    }

    @Override
    public void start() {
        store.lockedOutputs().forEach(coin -> store.lock(coin).ifPresent(lock -> load(coin, lock)));
        open.sort();
    }

    private void load(OutPoint coin, OutputLock lock) {
        if (mempool.find(lock.txid()).filter(PendingTransaction::isCertified).isPresent()) {
            return;
        }
        open.add(coin, Instant.ofEpochSecond(lock.lockedAt()));
        if (lock.isApproved() && !debts.contains(lock.txid())) {
            store.transaction(lock.txid()).ifPresent(payment -> debts.add(payment, false));
        }
    }

    /** A claim that has been abandoned for longer than this node remembers ends with its set. */
    @Override
    public boolean hasGivenUp(Transaction payment) {
        return false;
    }

    @Override
    public boolean hasNewVotes(PendingTransaction pending) {
        return !pending.isApproved() && (!pending.isSigned() || pending.claimQuorum().isPresent());
    }

    @Override
    public Votes sign(PendingTransaction pending) {
        boolean wasClaimed = pending.isSigned() && !pending.isApproved();
        if (!pending.isSigned() && pending.isLocked() && pending.claimQuorum().isEmpty()) {
            store.claims(pending.txid()).ifPresent(claims -> mempool.claimed(pending, claims));
        }
        if (!pending.isApproved() && hasQuorumOfClaims(pending) && mayOwe(pending) && admitApproval.test(pending)) {
            approve(pending);
        } else if (!pending.isSigned()) {
            claim(pending);
        }
        if (pending.isSigned()) {
            pending.sent(step.now());
        }
        return wasClaimed && pending.isApproved() ? Votes.APPROVAL : signed(pending);
    }

    private static boolean hasQuorumOfClaims(PendingTransaction pending) {
        return pending.claimQuorum().isPresent();
    }

    /**
     * An approval goes with a claim, which a returning voter may need. It harms no rival, since none can get a quorum.
     */
    @Override
    public Votes signed(PendingTransaction pending) {
        if (pending.isApproved()) {
            return pending.isCertified() ? Votes.APPROVAL : Votes.BOTH;
        }
        return pending.isSigned() ? Votes.CLAIM : Votes.NONE;
    }

    private void claim(PendingTransaction pending) {
        Transaction payment = pending.transaction();
        switch (store.holdOn(payment)) {
            case FREE -> {
                store.claim(payment);
                markOpen(payment);
                pending.claim();
            }
            case OWN -> pending.claim();
            case RIVAL_CLAIM, RIVAL_APPROVAL -> rivals.note(payment);
        }
    }

    private void approve(PendingTransaction pending) {
        if (!pending.isSigned()) {
            markOpen(pending.transaction());
        }
        owe(pending);
        debts.add(pending.transaction(), false);
    }

    private void owe(PendingTransaction pending) {
        if (!pending.isSigned()) {
            store.deleteClaimedRivals(pending.transaction());
        }
        store.owe(pending.transaction(), pending.claimQuorum());
        mempool.owed(pending);
    }

    /** A claim in the mempool needs no lookup: whatever replaces its locks removes it from there. */
    private boolean mayOwe(PendingTransaction pending) {
        return pending.isSigned() || store.holdOn(pending.transaction()) != BufferedStore.Hold.RIVAL_APPROVAL;
    }

    private void markOpen(Transaction payment) {
        payment.spends().forEach(coin -> open.add(coin, step.now()));
    }

    @Override
    public void certified(PendingTransaction pending) {
        Transaction payment = pending.transaction();
        if (!pending.isApproved() && mayOwe(pending)) {
            owe(pending);
        } else if (!pending.isApproved()) {
            keep(payment);
        }
        pending.sent(step.now());
        debts.add(payment, true);
        payment.spends().forEach(open::remove);
    }

    @Override
    public void keep(Transaction payment) {
        if (store.transaction(payment.txid()).isEmpty()) {
            store.savePayment(payment);
        }
    }

    @Override
    public void restore(FinalityCertificate certificate, Transaction payment) {
        if (store.certificate(payment.txid()).filter(kept -> kept.set() >= certificate.set()).isEmpty()) {
            store.saveCertificate(certificate);
        }
    }

    @Override
    public void lockFinalOfBackup(Transaction payment, boolean isNewBranch) {
        carry(payment);
    }

    /** A later set needs nothing: a closing block or another recovery has carried the payments into it. */
    @Override
    public void recovered(FinalityEvent.Recovered stated) {
        if (stated.set() != chain.set()) {
            return;
        }
        store.endPause();
        List<Transaction> authentic = stated.locked().stream().filter(this::isAuthentic).toList();
        for (Transaction payment :
                ValidPayments.of(authentic, rules.under(chain.rules()), chain.unspent()).payments()) {
            carry(payment);
            readmit(payment);
        }
    }

    private boolean isAuthentic(Transaction payment) {
        return mempool.find(payment.txid()).isPresent()
                || (rules.faultOfForm(payment).isEmpty() && rules.faultOfSignatures(payment).isEmpty());
    }

    /** No closing block has ended the set that may have made it final, so it holds its coins like an approval. */
    private void carry(Transaction payment) {
        store.owe(payment, Optional.empty());
        debts.add(payment, false);
        markOpen(payment);
    }

    private void readmit(Transaction debt) {
        readmit.accept(debt);
        mempool.find(debt.txid()).ifPresent(mempool::carried);
    }

    @Override
    public void committed(Block block) {
        block.transactions().forEach(payment -> debts.remove(payment.txid()));
    }

    @Override
    public void setChanged(Block block) {
        debts.clear();
        open.clear();
        settlement.setChanged(step.now());
        if (store.isReplayed(block)) {
            start();
        }
    }

    @Override
    public void tick() {
        debts.uncertified()
                .filter(debt ->
                        mempool.find(debt.txid()).isEmpty() && mempool.conflicts(debt.txid(), debt.spends()).isEmpty())
                .limit(READMITTED_PER_TICK)
                .toList()
                .forEach(this::readmitOrDischarge);
        open.dropSpent();
        settlement.expireAnswers(step.now());
        settlement.askIfDue(holdsFrozenCoin(), step.now());
    }

    /** The store deletes a payment when a block spends one of its coins. */
    private void readmitOrDischarge(Transaction debt) {
        if (store.transaction(debt.txid()).isPresent()) {
            readmit(debt);
        } else {
            debts.remove(debt.txid());
        }
    }

    private boolean holdsFrozenCoin() {
        return isQuorumSteady.getAsBoolean()
                && open.oldest().filter(at -> at.plus(chain.settleTimes().after()).isBefore(step.now())).isPresent();
    }

    @Override
    public Stream<Transaction> debts(List<Transaction> proposed) {
        return debts.all();
    }

    @Override
    public boolean knowsDebts() {
        return true;
    }

    @Override
    public boolean mayBeOwed(PendingTransaction pending) {
        return hasQuorumOfClaims(pending);
    }

    @Override
    public ClosingStance stance(Instant now) {
        return new ClosingStance(gate.allowsClosing(), settlement.isSupported(now), settlement.isWanted(now));
    }

    @Override
    public LockStatus status(boolean isClosing) {
        return new LockStatus(
                isClosing, open.size(), open.oldest().flatMap(settlement.horizon()::freeAt), 0, List.of());
    }
}

package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.pool.Locks;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.step.Step;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What happens between the approvals of one set of masternodes and those of the next (consensus.md, Finality). The invariant: who
 * approves in a set has locked all that the sets before may have certified. Without it a certificate of an old set that nobody
 * has published could meet one of the new.
 *
 * <p>Each masternode reports what it has locked in the set that is over, and approves nothing more in it. Fewer than a third
 * are faulty, those among them that have lost their locks, so the reports name all that was certified as soon as they hold an
 * honest one of every quorum. Who reports has taken over what was before: so sets are gone through one after the other, or at
 * once where enough of a later one report.
 *
 * <p>A current voter that has taken over the locks of a set says so in its report, which then lists them all. It need not have
 * voted in that set. Of f + 1 such voters one is honest, so a lagging voter or one without its store needs no voter that has left.
 */
public final class LockHandover {
    /** Transactions in one question for certificates that decide: an answer has room for so many. */
    private static final int CONTESTED_AT_ONCE = 64;

    private final FinalityChain chain;
    private final Reporters reporters;
    private final TransactionRules rules;
    private final Optional<Signer> own;
    private final LockedTransactions locked;
    private final Locks locks;
    private final Step<FinalityEffect> step;
    private final Consumer<Transaction> readmit;
    private final NavigableMap<Long, ReportedLocks> reports = new TreeMap<>();
    private final Map<Hash, Transaction> bodies = new LinkedHashMap<>();
    private final Set<Hash> proven = new TreeSet<>();
    private final Set<Hash> contested = new LinkedHashSet<>();
    private long adopted;

    /** @param readmit takes what is to be approved anew in the next set */
    public LockHandover(
            FinalityChain chain,
            TransactionRules rules,
            Optional<Signer> own,
            LockedTransactions locked,
            Locks locks,
            Step<FinalityEffect> step,
            Consumer<Transaction> readmit) {
        this.chain = chain;
        this.reporters = new Reporters(chain);
        this.rules = rules;
        this.own = own;
        this.locked = locked;
        this.locks = locks;
        this.step = step;
        this.readmit = readmit;
        this.adopted = locked.adopted();
    }

    /** Whether this node may approve in the current set. */
    public boolean isComplete() {
        return adopted == chain.set();
    }

    /** The number of the newest set for which this node has taken over the locks of all earlier sets. */
    public long adopted() {
        return adopted;
    }

    /** The transactions for which this node holds locks and that no block has decided, sorted by txid. */
    public List<Transaction> lockedTransactions() {
        return List.copyOf(locked.all().values());
    }

    /** What this node still waits for, as a part of a sentence about it. */
    public Optional<String> obstacle() {
        if (isComplete()) {
            return Optional.empty();
        }
        long last = chain.set() - 1;
        long heard =
                Optional.ofNullable(reports.get(last))
                        .map(ofSet -> reporters.countOf(last, ofSet.voters()))
                        .orElse(0L);
        return Optional.of(
                "waits to hear what was approved before the masternodes changed: %d of %d have said so"
                        .formatted(heard, chain.setOf(last).map(MemberSet::size).orElse(0)));
    }

    /** A block has changed the set: says what is locked, and asks others for the same. */
    public void setChanged() {
        report();
        goOn();
        ask();
    }

    /** What was undecided when the process ended is so still. */
    public void start() {
        locked.all()
                .forEach((txid, transaction) -> {
                    if (isContested(transaction)) {
                        contested.add(txid);
                    }
                });
        tick();
    }

    /** Looks again for what is still lacking: own report, those of others, and certificates that decide. */
    public void tick() {
        countOwn();
        goOn();
        ask();
        if (!contested.isEmpty()) {
            step.add(new FinalityEffect.Ask(nextContested(), reporters.witnesses()));
        }
    }

    /**
     * The report of this node about a set that is over, for a masternode that asks; empty where it has none to give.
     */
    public List<LockReport> reportOf(long set) {
        boolean over = set <= adopted && set < chain.set();
        boolean reportsOnSet =
                own.map(Signer::publicKey)
                        .filter(key ->
                                reporters.votedIn(set, key)
                                        || (set < adopted && reporters.mayHandOn(set, key)))
                        .isPresent();
        if (!over || !reportsOnSet || !chain.mayApprove()) {
            return List.of();
        }
        List<Hash> txids = locked.all().keySet().stream().toList();
        List<Hash> atMost =
                txids.subList(
                        0,
                        Math.min(txids.size(), LockReport.MAX_PARTS * LockReport.MAX_TRANSACTIONS));
        return LockReport.sign(rules.chainId(), set, atMost, set < adopted, own.orElseThrow());
    }

    /** A masternode of a set reports; its signature has been checked. */
    public void received(LockReport part) {
        if (part.set() < adopted || part.set() > chain.set()) {
            return;
        }
        askForBodies(count(part), part.voter());
        goOn();
    }

    /** Takes over the locks that the survivors of a lost quorum have stated, in place of the reports of all earlier sets. */
    public void recovered(FinalityEvent.Recovered stated) {
        if (stated.set() <= adopted || stated.set() > chain.set()) {
            return;
        }
        stated.certificates().forEach(this::prove);
        stated.locked().stream()
                .filter(transaction -> !isKnown(transaction.txid()) && isAuthentic(transaction))
                .forEach(transaction -> bodies.put(transaction.txid(), transaction));
        adopt(stated.set() - 1, stated.locked().stream().map(Transaction::txid).toList());
        report();
        goOn();
    }

    /** A transaction has come, which a report may name. */
    public void learned(Hash txid, Transaction transaction) {
        boolean named =
                !reports.isEmpty()
                        && reports.values().stream().anyMatch(ofSet -> ofSet.names(txid));
        if (named && !isKnown(txid) && isAuthentic(transaction)) {
            bodies.put(txid, transaction);
            goOn();
        }
    }

    /**
     * A certificate of a set that is over. It counts in no block, but it decides between transactions of which reports
     * name both, also long after: whoever has it may have been away, and without it the coin would be lost to everyone.
     * Else old ones prove nothing, for who has left may have sold the key.
     */
    public void shown(FinalityCertificate certificate, Optional<Transaction> transaction) {
        boolean isOld = certificate.set() < Math.min(adopted, chain.set() - 1);
        if (isOld && transaction.filter(this::isContested).isEmpty()) {
            return;
        }
        prove(certificate);
        transaction
                .filter(this::isContested)
                .filter(this::isFree)
                .ifPresent(chosen -> {
                    contested.removeIf(txid -> rivals(chosen, txid));
                    lock(chosen);
                    readmit.accept(chosen);
                });
    }

    /** A block has decided it. */
    public void forget(Transaction transaction) {
        Hash txid = transaction.txid();
        proven.remove(txid);
        bodies.remove(txid);
        contested.remove(txid);
    }

    /** A faulty masternode could otherwise freeze anybody's coin by naming a forged spend of it. */
    private boolean isAuthentic(Transaction transaction) {
        return rules.faultOfForm(transaction).isEmpty()
                && rules.faultOfSignatures(transaction).isEmpty();
    }

    private void prove(FinalityCertificate certificate) {
        if (proven.add(certificate.txid())) {
            locked.keep(certificate);
        }
    }

    private void report() {
        countOwn().forEach(part -> step.add(new FinalityEffect.Report(part)));
    }

    /**
     * The own report is one of those that count, and made anew each time, as those of others are: after a restart it is gone, a
     * node that fetches blocks has none to give yet, and what it named may have lost against a block and be nowhere any more.
     */
    private List<LockReport> countOwn() {
        List<LockReport> parts = reportOf(adopted);
        parts.forEach(this::count);
        return parts;
    }

    private ReportedLocks count(LockReport part) {
        ReportedLocks ofSet = reports.computeIfAbsent(part.set(), _ -> new ReportedLocks());
        ofSet.add(part);
        return ofSet;
    }

    private void ask() {
        long last = chain.set() - 1;
        if (adopted > last
                || own.isEmpty()
                || !reporters.votedSince(adopted, own.get().publicKey())) {
            return;
        }
        step.add(new FinalityEffect.AskReports(last));
        if (adopted < last) {
            step.add(new FinalityEffect.AskReports(adopted));
        }
        reports.values()
                .forEach(ofSet -> ofSet.voters().forEach(voter -> askForBodies(ofSet, voter)));
    }

    private void askForBodies(ReportedLocks ofSet, PublicKey voter) {
        List<Hash> lacking = ofSet.lacking(voter, this::isKnown);
        if (!lacking.isEmpty()) {
            step.add(new FinalityEffect.Ask(firstOf(lacking), List.of(voter)));
        }
    }

    /** They take turns, for an answer holds but a few certificates. */
    private List<Hash> nextContested() {
        List<Hash> next = contested.stream().limit(CONTESTED_AT_ONCE).toList();
        next.forEach(contested::remove);
        contested.addAll(next);
        return next;
    }

    private static List<Hash> firstOf(List<Hash> txids) {
        return txids.subList(0, Math.min(txids.size(), ApprovalBatch.MAX_TRANSACTIONS));
    }

    private boolean isKnown(Hash txid) {
        return bodies.containsKey(txid) || locked.isDecided(txid) || locked.find(txid).isPresent();
    }

    /** Takes over the reports of the latest set of which enough are here, and so on until nothing more can be done. */
    private void goOn() {
        for (long set = chain.set() - 1; set >= adopted; set--) {
            ReportedLocks ofSet = reports.get(set);
            if (ofSet != null && chain.setOf(set).isPresent()) {
                List<PublicKey> complete = ofSet.complete(this::isKnown);
                List<PublicKey> takenOver = complete.stream().filter(ofSet::hasTakenOver).toList();
                if (reporters.coverEveryQuorum(set, complete)
                        || reporters.includeHonestVoter(takenOver)) {
                    adopt(set, ofSet.union(complete));
                    report();
                    goOn();
                    return;
                }
            }
        }
    }

    private void adopt(long set, List<Hash> reported) {
        SortedMap<Hash, Transaction> claims = new TreeMap<>(locked.all());
        for (Hash txid : reported) {
            Optional.ofNullable(bodies.get(txid))
                    .filter(transaction -> !rules.spendsForeign(transaction, this::output))
                    .or(() -> locked.find(txid))
                    .filter(transaction -> !locked.isDecided(transaction))
                    .ifPresent(transaction -> claims.put(txid, transaction));
        }
        adopted = set + 1;
        LockConflicts decided = new LockConflicts(claims, this::isProven, locks);
        decided.kept().forEach(this::lock);
        for (OutPoint outpoint : decided.contested()) {
            locks.contest(outpoint, step.now().getEpochSecond());
            step.add(new FinalityEffect.Contest(outpoint, step.now().getEpochSecond()));
        }
        contested.addAll(decided.undecided());
        step.add(new FinalityEffect.Adopted(adopted));
        reports.headMap(adopted).clear();
        decided.chosen().forEach(readmit);
        if (reports.isEmpty()) {
            bodies.clear();
        }
    }

    /** An output of the chain, or of a payment that is in no block yet. */
    private Optional<Utxo> output(OutPoint outpoint) {
        return chain.unspent()
                .find(outpoint)
                .or(() ->
                        Optional.ofNullable(bodies.get(outpoint.txid()))
                                .or(() -> locked.find(outpoint.txid()))
                                .flatMap(parent ->
                                        Utxo.createdBy(parent).stream()
                                                .filter(utxo -> utxo.outpoint().equals(outpoint))
                                                .findFirst()));
    }

    private boolean isProven(Hash txid) {
        return proven.contains(txid) || locked.isFinal(txid);
    }

    /** Whether it spends what nobody may approve before a certificate decides. */
    private boolean isContested(Transaction transaction) {
        return transaction.spends().stream()
                .anyMatch(spend ->
                        locks.find(spend).filter(lock -> lock.isContested(spend)).isPresent());
    }

    /** Whether nothing that it spends is promised to another one. */
    private boolean isFree(Transaction transaction) {
        Hash txid = transaction.txid();
        return transaction.spends().stream()
                .allMatch(spend ->
                        locks.find(spend)
                                .filter(lock ->
                                        !lock.txid().equals(txid) && !lock.isContested(spend))
                                .isEmpty());
    }

    private boolean rivals(Transaction chosen, Hash txid) {
        return txid.equals(chosen.txid())
                || locked.find(txid)
                        .filter(other ->
                                other.spends().stream().anyMatch(chosen.spends()::contains))
                        .isPresent();
    }

    private void lock(Transaction transaction) {
        long now = step.now().getEpochSecond();
        Hash txid = transaction.txid();
        transaction.spends().forEach(spend -> locks.add(spend, txid, now));
        step.add(new FinalityEffect.Lock(transaction, now));
    }
}

package io.timecoin.node.finality.closing;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.mempool.SpendableOutputs;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.step.BoundedMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Remembers the payments for whose coins the owner has signed another spend. Anybody could invent an unsigned one. */
public final class KnownRivals {
    /** About 3 MB of heap. A payment whose rival is forgotten is still dropped for its age. */
    private static final int MAX_PAYMENTS = 20_000;

    /** The activation of rule set 4 must know a rival of each payment that it forgets, which takes up to 27 MB. */
    private static final int MAX_BEFORE_ACTIVATION = LockReport.MAX_REPORTED;

    private final TransactionRules rules;
    private final Mempool mempool;
    private final SpendableOutputs outputs;
    private final BufferedStore store;
    private Map<Hash, Hash> rivals;

    public KnownRivals(
            RuleSet inForce, TransactionRules rules, Mempool mempool, SpendableOutputs outputs, BufferedStore store) {
        this.rivals = new BoundedMap<>(inForce.hasClaims() ? MAX_PAYMENTS : MAX_BEFORE_ACTIVATION);
        this.rules = rules;
        this.mempool = mempool;
        this.outputs = outputs;
        this.store = store;
    }

    /** Notes a transaction that conflicts with this node's locks or mempool. */
    public void note(Transaction rival) {
        Hash txid = rival.txid();
        List<OutPoint> coins = rival.spends().stream().filter(spend -> outputs.available(spend).isPresent()).toList();
        List<Hash> holders =
                Stream.concat(
                                coins.stream().flatMap(coin -> store.lock(coin).stream()).map(OutputLock::txid),
                                mempool.conflicts(txid, coins).stream()
                                        .filter(held -> !held.isFinal())
                                        .map(PendingTransaction::txid))
                        .filter(holder -> !holder.equals(txid) && store.pendingCertificate(holder).isEmpty())
                        .toList();
        boolean isNews = !holders.isEmpty() && !rivals.keySet().containsAll(holders);
        if (isNews && isSignedByOwners(rival)) {
            holders.forEach(holder -> rivals.putIfAbsent(holder, txid));
        }
        if (!holders.isEmpty() && mempool.find(txid).isPresent()) {
            rivals.putIfAbsent(txid, holders.getFirst());
        }
    }

    private boolean isSignedByOwners(Transaction rival) {
        return rules.faultOfForm(rival).isEmpty()
                && !rules.spendsForeign(rival, outputs::available)
                && rules.faultOfSignatures(rival).isEmpty();
    }

    /** Returns the first rival of a payment that this node has seen. */
    public Optional<Hash> of(Hash txid) {
        return Optional.ofNullable(rivals.get(txid));
    }

    /** Whether they take more heap than they can under rule set 4. */
    public boolean areMany() {
        return rivals.size() > MAX_PAYMENTS;
    }

    /** Forgets all rivals, because a closing block has freed their coins. */
    public void clear() {
        rivals = new BoundedMap<>(MAX_PAYMENTS);
    }
}

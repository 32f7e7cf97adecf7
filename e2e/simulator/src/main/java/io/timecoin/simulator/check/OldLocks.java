package io.timecoin.simulator.check;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.simulator.history.NetworkHistory;
import io.timecoin.simulator.history.PaymentHistory;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Knows which locks of rule sets 1 to 3 the block that activates rule set 4 may end without holding their payments. */
final class OldLocks implements Checker {
    private final NetworkHistory history;
    private final PaymentHistory payments;
    private final ScheduleChecker schedule;

    /** The payments that have reached any node, by their coins. */
    private final Map<OutPoint, Set<Hash>> spends = new HashMap<>();

    /** The earliest time at which any node's clock saw each payment locked, in whole seconds as in a lock. */
    private final Map<Hash, Instant> lockedAt = new HashMap<>();

    /** The payments that voters have forgotten by their prevotes for each block. */
    private final Map<Hash, Set<Hash>> forgotten = new HashMap<>();

    OldLocks(NetworkHistory history, ScheduleChecker schedule) {
        this.history = history;
        this.payments = history.payments();
        this.schedule = schedule;
    }

    @Override
    public void beforeEvent(VirtualNode node, NodeEvent event) {
        if (event instanceof NodeEvent.Submitted submitted) {
            note(submitted.transaction());
        }
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (effect instanceof Write.Lock(Transaction payment, _)) {
            note(payment);
            lockedAt.merge(
                    payment.txid(),
                    node.clock().truncatedTo(ChronoUnit.SECONDS),
                    (one, other) -> one.isBefore(other) ? one : other);
        }
    }

    private void note(Transaction payment) {
        if (!history.chain().rules().hasClaims()) {
            payment.spends().forEach(coin -> spends.computeIfAbsent(coin, _ -> new HashSet<>()).add(payment.txid()));
        }
    }

    /** Whether the node may support an activation that lacks a payment which it has locked. */
    boolean mayOmit(VirtualNode node, Hash block, Transaction payment) {
        if (conflictsOf(payment).anyMatch(other -> !payments.certifiedIn(other).isEmpty())
                && payments.certifiedIn(payment.txid()).isEmpty()) {
            return true;
        }
        boolean mayOmit =
                mayForget(node, payment) || parentsOf(payment).anyMatch(parent -> mayOmit(node, block, parent));
        if (mayOmit) {
            forgotten.computeIfAbsent(block, _ -> new HashSet<>()).add(payment.txid());
        }
        return mayOmit;
    }

    /** Its owner has named the payment, which is old and contested, and not final as far as the node knows. */
    private boolean mayForget(VirtualNode node, Transaction payment) {
        Hash txid = payment.txid();
        Instant oldUntil = schedule.latest().minus(node.config().rules().settle().after());
        return node.config().forgotten().contains(txid)
                && lockedAt.getOrDefault(txid, Instant.MIN).isBefore(oldUntil)
                && conflictsOf(payment).findAny().isPresent()
                && !node.disk().finalInBackup().contains(txid);
    }

    private Stream<Hash> conflictsOf(Transaction payment) {
        return payment.spends().stream()
                .flatMap(coin -> spends.getOrDefault(coin, Set.of()).stream())
                .filter(other -> !other.equals(payment.txid()));
    }

    private Stream<Transaction> parentsOf(Transaction payment) {
        return payment.spends().stream()
                .map(OutPoint::txid)
                .filter(parent -> history.chain().heightOf(parent).isEmpty())
                .flatMap(parent -> payments.find(parent).stream());
    }

    /** Returns the payments that the voters of this block have forgotten. An attempt that failed forgets nothing. */
    Set<Hash> forgottenBy(Hash block) {
        return forgotten.getOrDefault(block, Set.of());
    }
}

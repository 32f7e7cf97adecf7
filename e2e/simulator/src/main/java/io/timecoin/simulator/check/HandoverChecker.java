package io.timecoin.simulator.check;

import static io.timecoin.simulator.network.Violation.require;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.wire.FinalityMessage.LockReports;
import io.timecoin.simulator.history.DecidedChain;
import io.timecoin.simulator.history.KeyHistory;
import io.timecoin.simulator.history.NetworkHistory;
import io.timecoin.simulator.history.PaymentHistory;
import io.timecoin.simulator.history.Quorums;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks each lock report as it is made, and each takeover as it completes (old-locks.md, Lock handover). */
final class HandoverChecker implements Checker {
    private record Report(VirtualNode author, long set, Hash whole, boolean handsOn) {}

    private final NetworkHistory history;
    private final DecidedChain chain;
    private final PaymentHistory payments;
    private final StatementChecker statements;

    /** The parts of each node's newest report so far. */
    private final Map<Report, Map<Integer, List<Hash>>> parts = new HashMap<>();

    /**
     * What each running node has locked up to the effect that is being checked. Its disk holds the rest of that batch
     * too.
     */
    private final Map<VirtualNode, Set<Hash>> locked = new HashMap<>();

    /** The keys that have reported on each set, and those of them that had taken it over. */
    private final Map<Long, Set<PublicKey>> reporters = new HashMap<>();

    private final Map<Long, Set<PublicKey>> handingOn = new HashMap<>();

    HandoverChecker(NetworkHistory history, StatementChecker statements) {
        this.history = history;
        this.chain = history.chain();
        this.payments = history.payments();
        this.statements = statements;
    }

    /** A restore can claim a takeover too. */
    @Override
    public void started(VirtualNode node) {
        FinalityStore store = node.disk().load().finality();
        locked.put(node, store.pending().map(Transaction::txid).collect(Collectors.toCollection(HashSet::new)));
        if (history.isChecked(node)
                && !node.disk().rules().hasClaims()
                && store.adopted() == node.disk().membership().number()) {
            checkLocks(node, store.adopted());
        }
    }

    /** Reports on the sets that ended on the dropped branch complete no takeover on the new one. */
    @Override
    public void rewound(long height) {
        reporters.keySet().removeIf(set -> set >= chain.setAfter(height));
        handingOn.keySet().retainAll(reporters.keySet());
    }

    @Override
    public void made(VirtualNode node, NodeEffect effect) {
        if (effect instanceof NodeAction.Send(_, LockReports part) && part.voter().equals(node.publicKey())) {
            reporters.computeIfAbsent(part.set(), _ -> new HashSet<>()).add(part.voter());
            if (part.takenOver().isPresent()) {
                handingOn.computeIfAbsent(part.set(), _ -> new HashSet<>()).add(part.voter());
            }
        }
        if (!history.isChecked(node)) {
            return;
        }
        switch (effect) {
            case Write.Lock(Transaction payment, _) -> lockedBy(node).add(payment.txid());
            case Write.Adopted(long set) when !chain.hasClaims(set) -> {
                checkLocks(node, set);
                checkReporters(node, set);
                checkWaiting(node, set);
            }
            case NodeAction.Send(_, LockReports part) when part.voter().equals(node.publicKey()) ->
                    reported(node, part);
            case NodeEffect _ -> {}
        }
    }

    private Set<Hash> lockedBy(VirtualNode node) {
        return locked.computeIfAbsent(node, _ -> new HashSet<>());
    }

    private void reported(VirtualNode node, LockReports part) {
        KeyHistory key = history.of(node);
        statements.requireNoStatement(node, "reports locks");
        require(
                key.height() == key.highestCommitted() && part.set() < chain.setAfter(key.height()),
                "%s reports on set %d at height %d, and had committed %d",
                node,
                part.set(),
                key.height(),
                key.highestCommitted());
        require(!chain.hasClaims(part.set()), "%s reports its locks under rule set 4", node);
        key.reported(part.set());
        Report report = new Report(node, part.set(), part.whole(), part.takenOver().isPresent());
        Map<Integer, List<Hash>> known = parts.computeIfAbsent(report, _ -> new HashMap<>());
        known.put(part.part(), part.txids());
        if (known.size() == part.parts()) {
            parts.remove(report);
            checkReport(report, known.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        }
    }

    /** A report lists what its key has approved, and all that it has had to take over. */
    private void checkReport(Report report, Set<Hash> listed) {
        KeyHistory key = history.of(report.author());
        Stream.concat(
                        key.approvedThrough(report.set()).flatMap(txid -> payments.find(txid).stream()),
                        payments.owedTo(report.set() + (report.handsOn() ? 1 : 0), key.height()))
                .filter(payment -> !listed.contains(payment.txid()) && !chain.decides(payment, key.height()))
                .findFirst()
                .ifPresent(payment -> {
                    throw new Violation(
                            "%s reports on set %d without %s".formatted(report.author(), report.set(), payment.txid()));
                });
    }

    /**
     * A takeover needs the reports of an honest voter of every quorum, or of an honest later voter that has completed
     * it.
     */
    private void checkReporters(VirtualNode node, long set) {
        if (chain.isRecovered(set)) {
            return;
        }
        long ended = set - 1;
        Set<PublicKey> reported = new HashSet<>(reporters.getOrDefault(ended, Set.of()));
        reported.add(node.publicKey());
        MemberSet voters = chain.votersOf(ended).orElseThrow();
        int needed = Quorums.tolerated(voters) + voters.size() - Quorums.of(voters) + 1;
        require(
                history.quorums().mayHave(reported, voters, needed) || isHandedOn(ended),
                "%s completes the lock handover to set %d, although too few voters have reported on this branch",
                node,
                set);
    }

    private boolean isHandedOn(long ended) {
        Set<PublicKey> keys = handingOn.getOrDefault(ended, Set.of());
        return chain.votersAfter(ended).stream()
                .anyMatch(voters -> history.quorums().mayHave(keys, voters, Quorums.tolerated(voters) + 1));
    }

    /**
     * After a takeover, each input of a payment that an earlier set may have made final is locked for it, or contested.
     */
    private void checkLocks(VirtualNode node, long set) {
        FinalityStore store = node.disk().load().finality();
        payments.owedTo(set, Math.max(node.height(), history.of(node).highestCommitted()))
                .forEach(payment ->
                        require(
                                store.transaction(payment.txid()).isPresent()
                                        && payment.spends().stream().allMatch(coin -> guards(store, coin, payment)),
                                "%s completes the lock handover to set %d without %s, which an earlier set made final",
                                node,
                                set,
                                payment.txid()));
    }

    private static boolean guards(FinalityStore store, OutPoint coin, Transaction payment) {
        return store.lock(coin)
                .filter(lock -> lock.txid().equals(payment.txid()) || lock.isContested(coin))
                .isPresent();
    }

    /** A node cannot know which reported payments are final, so none may wait for a parent that it has taken over. */
    private void checkWaiting(VirtualNode node, long set) {
        FinalityStore store = node.disk().load().finality();
        store.reportedPayments()
                .filter(waiting -> lockedBy(node).contains(waiting.awaited()))
                .filter(waiting ->
                        store.transaction(waiting.awaited())
                                .filter(parent ->
                                        mayBecomeFinal(parent, node) && hasOutputsOf(parent, waiting.transaction()))
                                .isPresent())
                .findFirst()
                .ifPresent(waiting -> {
                    throw new Violation(
                            "%s completes the lock handover to set %d while %s waits for a parent that it has locked"
                                    .formatted(node, set, waiting.txid()));
                });
    }

    private static boolean hasOutputsOf(Transaction parent, Transaction child) {
        return child.spends().stream()
                .allMatch(coin -> !coin.txid().equals(parent.txid()) || coin.vout() < parent.outputs().size());
    }

    private boolean mayBecomeFinal(Transaction payment, VirtualNode node) {
        return !chain.decides(payment, node.height())
                && payment.spends().stream()
                        .flatMap(coin -> payments.bindingSpend(coin).stream())
                        .allMatch(bound -> bound.payment().txid().equals(payment.txid()));
    }
}

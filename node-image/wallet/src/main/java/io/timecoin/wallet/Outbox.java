package io.timecoin.wallet;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Submits signed transactions and tracks them to finality. Each is stored in the wallet file before submission, and
 * removed only when it is final or can never become final. Resubmitting the same bytes is always safe.
 *
 * @param progress receives progress messages during long operations
 */
public record Outbox(WalletFile file, WalletNode node, Pace pace, Consumer<String> progress) {
    /** Finality usually takes a few milliseconds, so polling starts fast and slows down. */
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(2);

    private static final Duration MAX_BACKOFF = Duration.ofMillis(500);

    /** Every transaction is pending for a moment, so only a longer wait is reported. */
    private static final Duration NOTABLE_WAIT = Duration.ofSeconds(2);

    /**
     * Asks the node about the pending transactions, and drops those that are final or have failed. Submits nothing.
     *
     * @return the transactions that were dropped, and the forgotten ones that have become final
     */
    public Map<Hash, SpendOutcome> settle() throws NodeException, InterruptedException, IOException {
        Map<Hash, SpendOutcome> decided = new LinkedHashMap<>();
        List<PendingSpend> unknown = new ArrayList<>();
        for (PendingSpend spend : file.wallet().pending()) {
            switch (node.status(spend.txid())) {
                case FINAL -> decided.put(spend.txid(), new SpendOutcome.Final());
                case UNKNOWN -> unknown.add(spend);
                case PENDING -> {}
            }
        }
        Set<OutPoint> unspent = unspent(unknown);
        for (PendingSpend spend : unknown) {
            outcomeFromInputs(spend, unspent)
                    .filter(outcome -> !(outcome instanceof SpendOutcome.Pending))
                    .ifPresent(outcome -> decided.put(spend.txid(), outcome));
        }
        Map<Hash, SpendOutcome> ofForgotten = outcomesOfForgotten();
        file.learn(wallet -> without(decided, wallet).withoutForgotten(ofForgotten.keySet()));
        ofForgotten.forEach((txid, outcome) -> {
            if (outcome instanceof SpendOutcome.Final) {
                decided.put(txid, outcome);
            }
        });
        return decided;
    }

    /**
     * Returns the forgotten transactions that have lost a coin, and so cannot pay anything more. A pruned node may not
     * know which transaction took it.
     */
    Map<Hash, SpendOutcome> outcomesOfForgotten() throws NodeException, InterruptedException {
        Set<OutPoint> unspent = unspent(file.wallet().forgotten());
        Map<Hash, SpendOutcome> outcomes = new LinkedHashMap<>();
        for (PendingSpend spend : file.wallet().forgotten()) {
            Optional<SpendOutcome> outcome = outcomeFromInputs(spend, unspent);
            if (outcome.isPresent() && (!(outcome.get() instanceof SpendOutcome.Pending) || node.isPruned())) {
                outcomes.put(spend.txid(), outcome.get());
            }
        }
        return outcomes;
    }

    /**
     * Submits pending transactions from the wallet file in order, and waits for each to become final or fail.
     *
     * @param timeout per transaction; after one has timed out, the others get a single attempt
     * @param unsent whether they were just signed, so that no node can have them
     * @return an outcome for each transaction, even if the node fails
     */
    public Map<Hash, SpendOutcome> deliver(List<PendingSpend> spends, Duration timeout, boolean unsent)
            throws InterruptedException {
        Map<Hash, SpendOutcome> outcomes = new LinkedHashMap<>();
        Duration patience = timeout;
        for (PendingSpend spend : spends) {
            if (!outcomes.isEmpty()) {
                progress.accept("sending transaction " + (outcomes.size() + 1) + " of " + spends.size());
            }
            SpendOutcome outcome = deliver(spend, patience, unsent);
            if (unsent && outcomes.isEmpty() && outcome instanceof SpendOutcome.Failed) {
                // The others were never submitted, so the whole payment can be cancelled.
                spends.forEach(other -> outcomes.put(other.txid(), outcome));
                break;
            }
            outcomes.put(spend.txid(), outcome);
            if (outcome instanceof SpendOutcome.Pending) {
                patience = Duration.ZERO;
            }
        }
        try {
            file.update(wallet -> without(outcomes, wallet));
        } catch (IOException e) {
            // The file still lists them all, so a failed one could be submitted again.
            outcomes.replaceAll((_, outcome) ->
                    outcome instanceof SpendOutcome.Failed(String reason)
                            ? new SpendOutcome.Pending(
                                    reason + "; the wallet file cannot be written: " + e.getMessage())
                            : outcome);
        }
        return outcomes;
    }

    private SpendOutcome deliver(PendingSpend spend, Duration timeout, boolean unsent) throws InterruptedException {
        Instant deadline = pace.now().plus(timeout);
        Instant notable = pace.now().plus(NOTABLE_WAIT);
        Duration pause = INITIAL_BACKOFF;
        for (boolean first = true; ; first = false) {
            SpendOutcome outcome = attempt(spend, first, first && unsent);
            if (!(outcome instanceof SpendOutcome.Pending(String reason)) || !pace.now().isBefore(deadline)) {
                return outcome;
            }
            if (!pace.now().isBefore(notable)) {
                progress.accept(
                        "waiting up to %d s for %s to become final: %s"
                                .formatted(timeout.toSeconds(), spend.txid(), reason));
            }
            pace.sleep(pause);
            pause = Collections.min(List.of(pause.multipliedBy(3).dividedBy(2), MAX_BACKOFF));
        }
    }

    private SpendOutcome attempt(PendingSpend spend, boolean first, boolean unsent) throws InterruptedException {
        try {
            WalletNode.Status status = first ? WalletNode.Status.UNKNOWN : node.status(spend.txid());
            if (status == WalletNode.Status.UNKNOWN) {
                Optional<WalletNode.Refusal> refusal = node.submit(spend.transaction());
                if (refusal.isPresent()) {
                    return refused(spend, refusal.get(), unsent);
                }
                status = node.status(spend.txid());
            }
            return status == WalletNode.Status.FINAL
                    ? new SpendOutcome.Final()
                    : new SpendOutcome.Pending("no quorum of masternodes has approved it yet");
        } catch (NodeException e) {
            return new SpendOutcome.Pending(String.valueOf(e.getMessage()));
        }
    }

    private SpendOutcome refused(PendingSpend spend, WalletNode.Refusal refusal, boolean unsent)
            throws NodeException, InterruptedException {
        SpendOutcome pending = new SpendOutcome.Pending(refusal.message());
        return switch (refusal.kind()) {
            // Another node, on a newer rule set, may have accepted an earlier submission.
            case INVALID -> unsent ? new SpendOutcome.Failed(refusal.message()) : pending;
            case INPUT -> outcomeFromInputs(spend, unspent(List.of(spend))).orElse(pending);
            case TEMPORARY -> pending;
        };
    }

    /**
     * Whether the node currently reports a transaction as final.
     *
     * @param outputs an upper bound on its output count; on a pruned node, any unspent one proves finality
     */
    boolean isFinal(Hash txid, int outputs) throws NodeException, InterruptedException {
        WalletNode.Status status = node.status(txid);
        if (status != WalletNode.Status.UNKNOWN || !node.isPruned()) {
            return status == WalletNode.Status.FINAL;
        }
        for (int vout = 0; vout < outputs; vout++) {
            if (node.hasOutput(new OutPoint(txid, vout))) {
                // A transaction that has just reached the mempool has outputs too.
                return node.status(txid) != WalletNode.Status.PENDING;
            }
        }
        return false;
    }

    /**
     * Drops a pending transaction that the network does not have, so that its coins and its ID can be used again. The
     * next payment spends one of its coins, because the payee may have kept it.
     *
     * @throws WalletException if it is or may become final, or the node cannot tell
     */
    public void forget(PendingSpend spend) throws WalletException, NodeException, InterruptedException, IOException {
        Optional<String> danger = whyMayBePaid(spend);
        if (danger.isPresent()) {
            throw new WalletException(
                    WalletException.Reason.IN_USE,
                    "%s was not forgotten, because %s, and a retry would pay twice. Settle it with time-cli wallet resend"
                            .formatted(spend.txid(), danger.get()));
        }
        forgetUnchecked(file, spend);
    }

    /**
     * Like {@link #forget}, without asking a node.
     *
     * @throws WalletException if the wallet has {@link Wallet#MAX_FORGOTTEN} forgotten transactions
     */
    public static void forgetUnchecked(WalletFile file, PendingSpend spend) throws WalletException, IOException {
        if (file.wallet().forgotten().size() >= Wallet.MAX_FORGOTTEN) {
            throw new WalletException(
                    WalletException.Reason.BAD_INPUT,
                    "%s was not forgotten, because the wallet remembers at most %d forgotten transactions that can still become final. Any payment ends those, also one to yourself; then run time-cli wallet pending"
                            .formatted(spend.txid(), Wallet.MAX_FORGOTTEN));
        }
        file.update(wallet -> wallet.withForgotten(spend));
    }

    private Optional<String> whyMayBePaid(PendingSpend spend) throws NodeException, InterruptedException {
        QuorumStatus quorum = new QuorumWait(node, pace, progress).awaitResending();
        WalletNode.Status status = node.status(spend.txid());
        if (status != WalletNode.Status.UNKNOWN) {
            return Optional.of(status == WalletNode.Status.FINAL ? "it is final" : "the node holds it");
        }
        List<WalletNode.Output> inputs =
                OutputScan.find(node, PendingSpend.inputs(List.of(spend), file.wallet().network()));
        Optional<SpendOutcome> outcome =
                outcomeFromInputs(spend, inputs.stream().map(one -> one.coin().outpoint()).collect(Collectors.toSet()));
        if (outcome.isPresent()) {
            return switch (outcome.get()) {
                case SpendOutcome.Failed _ -> Optional.empty();
                case SpendOutcome.Final _ -> Optional.of("it is final");
                case SpendOutcome.Pending(String reason) -> Optional.of("its state is " + reason);
            };
        }
        // Other voters may have locked this transaction, even if the node has locked a conflicting one.
        if (inputs.stream().anyMatch(input -> input.hold().orElse(null) instanceof WalletNode.Hold.Spend)) {
            return Optional.of("voters have locked its coins");
        }
        return quorum instanceof QuorumStatus.Missing(String reason)
                ? Optional.of("other voters may hold it (" + reason + ")")
                : Optional.empty();
    }

    /** Whether all inputs of a pending transaction are still unspent, which shows that it is not final. */
    public boolean isUnspent(PendingSpend spend) throws NodeException, InterruptedException {
        return unspent(List.of(spend)).containsAll(spend.transaction().spends());
    }

    /** Infers a transaction's outcome from the state of its inputs; empty if all are unspent. */
    private Optional<SpendOutcome> outcomeFromInputs(PendingSpend spend, Set<OutPoint> unspent)
            throws NodeException, InterruptedException {
        for (OutPoint input : spend.transaction().spends()) {
            Optional<Hash> spender = unspent.contains(input) ? Optional.empty() : node.finalSpender(input);
            if (spender.isPresent()) {
                return Optional.of(
                        spender.get().equals(spend.txid())
                                ? new SpendOutcome.Final()
                                : new SpendOutcome.Failed(
                                        "the transaction " + spender.get() + " has spent one of its coins"));
            }
        }
        if (unspent.containsAll(spend.transaction().spends())) {
            return Optional.empty();
        }
        if (isFinal(spend.txid(), spend.transaction().outputs().size())) {
            return Optional.of(new SpendOutcome.Final());
        }
        return Optional.of(
                new SpendOutcome.Pending(
                        node.isPruned()
                                ? "unknown, because its coins are gone and this node has pruned old blocks; it may be paid, so ask a node that keeps all blocks"
                                : "unknown, because this node does not have its coins; the node is behind, or the chain was rewound"));
    }

    /** Returns the inputs of these transactions that no final transaction spends. */
    private Set<OutPoint> unspent(List<PendingSpend> spends) throws NodeException, InterruptedException {
        return OutputScan.find(node, PendingSpend.inputs(spends, file.wallet().network())).stream()
                .map(output -> output.coin().outpoint())
                .collect(Collectors.toSet());
    }

    /** Removes the transactions that are decided. */
    private static Wallet without(Map<Hash, SpendOutcome> outcomes, Wallet wallet) {
        Wallet changed = wallet;
        for (Map.Entry<Hash, SpendOutcome> one : outcomes.entrySet()) {
            changed =
                    switch (one.getValue()) {
                        case SpendOutcome.Final _ -> changed.withoutPending(one.getKey());
                        case SpendOutcome.Failed _ -> changed.withoutFailed(one.getKey());
                        case SpendOutcome.Pending _ -> changed;
                    };
        }
        return changed;
    }
}

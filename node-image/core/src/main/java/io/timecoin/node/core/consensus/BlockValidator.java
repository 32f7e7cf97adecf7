package io.timecoin.node.core.consensus;

import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusEvent;
import io.timecoin.node.consensus.Validity;
import io.timecoin.node.core.finality.FinalityDriver;
import io.timecoin.node.core.rules.RulesDriver;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Validates blocks for consensus. A block waits until this node has a finality certificate for each of its transactions
 * (finality.md), unless a quorum has committed the block and so has seen the certificates.
 */
final class BlockValidator {
    /**
     * A block that is waiting for certificates.
     *
     * @param lacking the txids that had no certificate at the last check; only the first is rechecked after each event,
     *     so a large waiting block costs little
     */
    private record Waiting(Block block, Deque<Hash> lacking) {}

    private final LocalChain chain;
    private final FinalityDriver finality;
    private final RulesDriver rules;
    private final SortedMap<Hash, Waiting> waiting = new TreeMap<>();
    private final SortedSet<Hash> committed = new TreeSet<>();

    BlockValidator(LocalChain chain, FinalityDriver finality, RulesDriver rules) {
        this.chain = chain;
        this.finality = finality;
        this.rules = rules;
    }

    void add(Block block) {
        waiting.put(
                block.hash(),
                new Waiting(
                        block, new ArrayDeque<>(finality.state().contents().uncertified(block))));
        requestMissing();
    }

    /** Marks a block as committed by a quorum, so that it does not wait for certificates. */
    void markCommitted(Hash block) {
        committed.add(block);
    }

    /** Validates and removes the blocks that are no longer waiting, and returns the results. */
    List<ConsensusEvent> takeResults() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<ConsensusEvent> verdicts = new ArrayList<>();
        for (Waiting waits : List.copyOf(waiting.values())) {
            Hash hash = waits.block().hash();
            if (committed.contains(hash) || isComplete(waits.lacking())) {
                waiting.remove(hash);
                verdicts.add(new ConsensusEvent.BlockChecked(hash, verdict(waits.block())));
            }
        }
        return verdicts;
    }

    private Validity verdict(Block block) {
        Validity validity = chain.verdict(block, finality.state()::isChecked);
        return validity instanceof Validity.Valid(Hash utxo) && !rules.supports(block)
                ? new Validity.Opposed(utxo)
                : validity;
    }

    /** Requests the certificates that are still missing. */
    void requestMissing() {
        finality.request(
                waiting.entrySet().stream()
                        .filter(entry -> !committed.contains(entry.getKey()))
                        .flatMap(entry -> entry.getValue().lacking().stream())
                        .distinct()
                        .toList());
    }

    /** Resets the state for a new height. */
    void clear() {
        waiting.clear();
        committed.clear();
        finality.request(List.of());
    }

    private boolean isComplete(Deque<Hash> lacking) {
        while (!lacking.isEmpty() && finality.state().isCertified(lacking.element())) {
            lacking.remove();
        }
        return lacking.isEmpty();
    }
}

package io.timecoin.node.core.consensus;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.consensus.ConsensusEvent;
import io.timecoin.node.consensus.Validity;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.finality.FinalityDriver;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.step.RoundRobin;
import io.timecoin.node.step.Slices;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Validates blocks for consensus. A block waits until this node has a finality certificate for each of its transactions
 * (finality.md), unless a quorum has committed the block and so has seen the certificates. The payments of a closing
 * block need none.
 *
 * <p>A large block is validated in slices, between which the node handles other events, so that payments become final.
 */
final class BlockValidator {
    /**
     * A block that is waiting for certificates.
     *
     * @param lacking the txids that had no certificate at the last check; only the first is rechecked after each event,
     *     so a large waiting block costs little
     * @param matchesHeader whether its body has been found to match its header
     */
    private record Waiting(Block block, Deque<Hash> lacking, boolean matchesHeader) {}

    private final LocalChain chain;
    private final FinalityDriver finality;

    /** Whether this node prevotes for a valid block of its own accord. */
    private final Predicate<Block> judge;

    private final Slices slices;
    private final Step<NodeEffect> step;

    /** The blocks whose certificates have not been looked up yet. */
    private final List<Block> added = new ArrayList<>();

    private final SortedMap<Hash, Waiting> waiting = new TreeMap<>();
    private final SortedSet<Hash> committed = new TreeSet<>();

    /** Whether a block is added or partly validated, and the timer for its next slice is armed. */
    private boolean isPaused;

    BlockValidator(
            LocalChain chain, FinalityDriver finality, Predicate<Block> judge, Slices slices, Step<NodeEffect> step) {
        this.chain = chain;
        this.finality = finality;
        this.judge = judge;
        this.slices = slices;
        this.step = step;
    }

    void add(Block block) {
        added.add(block);
        if (block.transactions().size() < slices.deferredTransactions()) {
            findCertificates();
        } else {
            pause();
        }
    }

    private void findCertificates() {
        for (Block block : added) {
            waiting.put(block.hash(), new Waiting(block, new ArrayDeque<>(lacking(block)), false));
        }
        added.clear();
        requestMissing();
    }

    private List<Hash> lacking(Block block) {
        return BlockTerms.closes(block) ? List.of() : finality.state().contents().uncertified(block);
    }

    private void pause() {
        isPaused = true;
        step.add(new NodeEffect.Arm(new NodeTimer.ValidationDue(), Duration.ZERO));
    }

    /** Marks a block as committed by a quorum, so that it does not wait for certificates. */
    void markCommitted(Hash block) {
        committed.add(block);
    }

    /** Starts to validate the blocks that are no longer waiting, and returns the results that are complete. */
    List<ConsensusEvent> takeResults() {
        if (!isPaused && !added.isEmpty()) {
            findCertificates();
            pause();
        }
        return waiting.isEmpty() || isPaused ? List.of() : validate(slices.validation());
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Lets {@link #takeResults} validate the next slice. */
    void resume() {
        isPaused = false;
    }

    /** Completes a paused validation at once, and returns the results. */
    List<ConsensusEvent> finish() {
        if (!isPaused) {
            return List.of();
        }
        findCertificates();
        return validate(Integer.MAX_VALUE);
    }

    private List<ConsensusEvent> validate(int limit) {
        isPaused = false;
        List<ConsensusEvent> verdicts = new ArrayList<>();
        for (Waiting waits : List.copyOf(waiting.values())) {
            Block block = waits.block();
            Hash hash = block.hash();
            if (committed.contains(hash) || isComplete(waits.lacking())) {
                Optional<Validity> validity = chain.verdict(block, finality.state().contents(), limit);
                if (validity.isEmpty()) {
                    // One block at a time: the chain keeps the progress of only one.
                    pause();
                    break;
                }
                waiting.remove(hash);
                verdicts.add(new ConsensusEvent.BlockChecked(block, withOwnOpinion(block, validity.get())));
            }
        }
        return verdicts;
    }

    private Validity withOwnOpinion(Block block, Validity validity) {
        return validity instanceof Validity.Valid(Hash utxo) && !judge.test(block)
                ? new Validity.Opposed(utxo)
                : validity;
    }

    /**
     * Rejects each waiting block whose body does not match its header, so that consensus fetches the genuine one. This
     * hashes all txids, and is meant for blocks that have waited for a while.
     */
    List<ConsensusEvent> rejectForged() {
        List<ConsensusEvent> verdicts = new ArrayList<>();
        for (Waiting waits : List.copyOf(waiting.values())) {
            Block block = waits.block();
            if (!waits.matchesHeader() && !waits.lacking().isEmpty()) {
                waiting.put(block.hash(), new Waiting(block, waits.lacking(), true));
                BlockRules.faultOfBody(block)
                        .ifPresent(fault -> {
                            waiting.remove(block.hash());
                            verdicts.add(new ConsensusEvent.BlockChecked(block, new Validity.Invalid(fault)));
                        });
            }
        }
        return verdicts;
    }

    /** Requests the certificates that are still missing. */
    void requestMissing() {
        finality.request(
                RoundRobin.merge(
                        waiting.entrySet().stream()
                                .filter(entry -> !committed.contains(entry.getKey()))
                                .map(entry -> entry.getValue().lacking())
                                .toList()));
    }

    /** Resets the state for a new height. */
    void clear() {
        added.clear();
        waiting.clear();
        committed.clear();
        isPaused = false;
        finality.request(List.of());
    }

    private boolean isComplete(Deque<Hash> lacking) {
        while (!lacking.isEmpty() && finality.state().isCertified(lacking.element())) {
            lacking.remove();
        }
        return lacking.isEmpty();
    }
}

package io.timecoin.node.core.consensus;

import io.timecoin.node.accounts.BufferAccounts;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.RoundRobin;
import io.timecoin.node.step.Slices;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Rebuilds compact proposals, which list their payments by txid, from the mempool. A proposal waits while missing
 * payments are fetched; the node needs their certificates anyway before it may vote.
 *
 * <p>Nothing is verified here: the signature covers the whole block and is checked like that of any proposal.
 */
public final class CompactProposalBuffer {
    /** A rebuilt proposal and the connection on which its compact form arrived. */
    public record Rebuilt(ConnectionId from, BlockProposal proposal) {}

    /**
     * A proposal that is being rebuilt.
     *
     * @param payments the leading payments that were found; only the next one is looked up after each event
     * @param lacking the txids that were missing when it arrived
     */
    private record Waiting(CompactProposal proposal, List<Transaction> payments, List<Hash> lacking) {}

    private final Function<Hash, Optional<Transaction>> mempool;
    private final Consumer<List<Hash>> fetch;
    private final Predicate<ConnectionId> mayFetchFor;
    private final Slices slices;
    private final Step<NodeEffect> step;

    /** The newest proposal of each connection. */
    private final BufferAccounts.Buffer<Waiting> waiting;

    /** Whether payments get a turn between looking up a large proposal and verifying it. */
    private boolean isPaused;

    /** The connections for whose proposals payments were last requested. */
    private List<ConnectionId> fetchedFor = List.of();

    /**
     * @param fetch requests transactions in place of the previous ones
     * @param mayFetchFor whether a connection's proposal may be the one to vote on now. Requests for invented payments
     *     get no answer, and until they time out, no voter can be asked for real ones
     */
    public CompactProposalBuffer(
            Function<Hash, Optional<Transaction>> mempool,
            Consumer<List<Hash>> fetch,
            Predicate<ConnectionId> mayFetchFor,
            BufferAccounts buffers,
            Slices slices,
            Step<NodeEffect> step) {
        this.waiting = buffers.newBuffer();
        this.mempool = mempool;
        this.fetch = fetch;
        this.mayFetchFor = mayFetchFor;
        this.slices = slices;
        this.step = step;
    }

    /** Adds a voter's proposal and fetches its missing payments. */
    public void add(ConnectionId from, CompactProposal proposal) {
        List<Transaction> payments = new ArrayList<>();
        List<Hash> lacking = findPayments(proposal, payments).stream().filter(this::isMissing).toList();
        waiting.take(held -> held.from().equals(from));
        waiting.add(from, new Waiting(proposal, payments, lacking), proposal);
        if (fetchedFor.contains(from) || (!lacking.isEmpty() && mayFetchFor.test(from))) {
            fetchMissing();
        }
        if (payments.size() >= slices.deferredTransactions()) {
            isPaused = true;
            step.add(new NodeEffect.Arm(new NodeTimer.ValidationDue(), Duration.ZERO));
        }
    }

    /** Ends the pause after a large proposal, so that {@link #takeComplete} returns it. */
    public void resume() {
        isPaused = false;
    }

    /** Drops the proposal of a connection. A leader resends its proposal after it reconnects. */
    public void remove(ConnectionId connection) {
        waiting.take(held -> held.from().equals(connection));
        if (fetchedFor.contains(connection)) {
            fetchMissing();
        }
    }

    /**
     * Removes and returns the proposals that are complete.
     *
     * @param head the chain height; proposals at or below it are dropped
     */
    public List<Rebuilt> takeComplete(long head) {
        if ((waiting.isEmpty() && fetchedFor.isEmpty()) || isPaused) {
            return List.of();
        }
        List<Rebuilt> rebuilt = new ArrayList<>();
        for (BufferAccounts.Held<Waiting> held : waiting.all()) {
            ConnectionId from = held.from();
            Waiting waits = held.value();
            if (waits.proposal().outline().block().height() <= head) {
                remove(from);
            } else if (findPayments(waits.proposal(), waits.payments()).isEmpty()) {
                remove(from);
                if (!refuseIfTooLarge(from, waits.proposal(), waits.payments())) {
                    rebuilt.add(new Rebuilt(from, waits.proposal().expand(waits.payments())));
                }
            }
        }
        // The round may have changed, or a proposal was evicted.
        if (!fetchedFor.equals(due().stream().map(BufferAccounts.Held::from).toList())) {
            fetchMissing();
        }
        return List.copyOf(rebuilt);
    }

    /** Reports a proposal whose outline and payments exceed a block. Repeated txids could expand to gigabytes. */
    private boolean refuseIfTooLarge(ConnectionId from, CompactProposal proposal, List<Transaction> payments) {
        long bytes = Bincode.size(proposal.outline().block()) + payments.stream().mapToLong(Bincode::size).sum();
        if (bytes <= BlockRules.MAX_BLOCK_BYTES) {
            return false;
        }
        step.add(
                new NodeReport.MessageRefused(
                        from,
                        "a compact proposal expands to %d bytes, and a block has %d at most"
                                .formatted(bytes, BlockRules.MAX_BLOCK_BYTES)));
        return true;
    }

    /** Appends the proposal's next payments up to the first missing one, and returns the txids from there on. */
    private List<Hash> findPayments(CompactProposal proposal, List<Transaction> payments) {
        List<Hash> txids = proposal.txids();
        while (payments.size() < txids.size()) {
            Optional<Transaction> next = mempool.apply(txids.get(payments.size()));
            if (next.isEmpty()) {
                break;
            }
            payments.add(next.get());
        }
        return txids.subList(payments.size(), txids.size());
    }

    private boolean isMissing(Hash txid) {
        return mempool.apply(txid).isEmpty();
    }

    private List<BufferAccounts.Held<Waiting>> due() {
        return waiting.all().stream().filter(held -> mayFetchFor.test(held.from())).toList();
    }

    private void fetchMissing() {
        List<BufferAccounts.Held<Waiting>> due = due();
        fetchedFor = due.stream().map(BufferAccounts.Held::from).toList();
        fetch.accept(
                RoundRobin.merge(
                        due.stream()
                                .map(held -> held.value().lacking().stream().filter(this::isMissing).toList())
                                .toList()));
    }
}

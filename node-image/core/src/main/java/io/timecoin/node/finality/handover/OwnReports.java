package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.RepairedStore;
import io.timecoin.node.finality.gate.ApprovalGate;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.step.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Builds and signs this node's lock reports. A report lists the payments that the node had locked when a voter set
 * ended, and that no block has decided (old-locks.md, Lock handover).
 */
final class OwnReports {
    /**
     * How long the count of locked payments is cached. Counting reads one database key for each of them, and the status
     * is polled every second.
     */
    private static final Duration RECOUNT_AFTER = Duration.ofSeconds(10);

    /** The locks that this node held in an ended set, before it took over the other voters'. */
    private record Before(long set, List<Hash> txids) {}

    private final FinalityChain chain;
    private final Hash chainId;
    private final Optional<Signer> own;
    private final BufferedStore store;
    private final LockedTransactions locked;
    private final ApprovalGate gate;
    private final Reporters reporters;
    private Optional<Before> before = Optional.empty();
    private long count;
    private Instant countedAt = Instant.MIN;

    OwnReports(
            FinalityChain chain,
            Hash chainId,
            Optional<Signer> own,
            BufferedStore store,
            LockedTransactions locked,
            ApprovalGate gate) {
        this.chain = chain;
        this.chainId = chainId;
        this.own = own;
        this.store = store;
        this.locked = locked;
        this.gate = gate;
        this.reporters = new Reporters(chain);
    }

    /** Returns the parts of the report for an ended set; empty if this node cannot report. */
    List<LockReport> of(long set) {
        if (!covers(set)) {
            return List.of();
        }
        // A truncated report would count as complete, and might lack a final payment.
        List<Hash> all = locked.txids();
        if (all.size() <= LockReport.MAX_REPORTED) {
            return LockReport.sign(chainId, set, all, set < coveredSet(), own.orElseThrow());
        }
        // The locks of all voters do not fit. A slower voter still needs this one's own.
        return before.filter(held -> held.set() == set)
                .map(held -> held.txids().stream().filter(txid -> Collections.binarySearch(all, txid) >= 0).toList())
                .map(undecided -> LockReport.sign(chainId, set, undecided, false, own.orElseThrow()))
                .orElse(List.of());
    }

    /** Notes that the locks of this set's other voters are about to be added. */
    void takingOver(long set) {
        before =
                Optional.of(set)
                        .filter(ended -> covers(ended) && wasVoterIn(ended))
                        .map(ended -> new Before(ended, locked.txids()))
                        .filter(held -> held.txids().size() <= LockReport.MAX_REPORTED);
    }

    /**
     * Returns the latest set for which this node's locks include those of all earlier sets. A repair keeps the locks,
     * so it does not lower this once the chain is back at the old head.
     */
    long coveredSet() {
        long kept =
                store.repaired().filter(old -> old.height() <= chain.height()).map(RepairedStore::adopted).orElse(0L);
        return Math.max(store.adopted(), kept);
    }

    /** Whether this node may report on the set now. */
    boolean covers(long set) {
        return set <= coveredSet() && set < chain.set() && gate.allowsReports() && (wasVoterIn(set) || handsOn(set));
    }

    /** Whether its report on the set counts as that of a current voter that has taken over. */
    boolean handsOn(long set) {
        return set < coveredSet()
                && gate.allowsReports()
                && own.filter(signer -> reporters.mayForwardLocks(set, signer.publicKey())).isPresent();
    }

    /** Returns about how many payments the next report would list. */
    long size(Instant now) {
        if (!Cooldown.isRunning(countedAt, RECOUNT_AFTER, now)) {
            count = store.pendingCount();
            countedAt = now;
        }
        return count;
    }

    private boolean wasVoterIn(long set) {
        return own.filter(signer -> reporters.votedIn(set, signer.publicKey())).isPresent();
    }
}

package io.timecoin.node.finality.mempool;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the claims and approvals that the mempool keeps of payments without a certificate. A payer who splits 100
 * voters gets each small payment 66 of them, which take a hundred times its size.
 *
 * <p>Each voter has an equal share, so that it can displace only its own votes. It loses those for the payments that
 * became valid first, as if they had been lost on the way, and resends them. Resent votes for old payments thus
 * displace none for a new one.
 */
public final class HeldVotes {
    /** For all voters together. With the longest Merkle paths they take about 25 MB of heap. */
    static final int MAX_VOTES = 50_000;

    private final Mempool mempool;

    /** The payments that each voter has voted for. Most have become final since, which is noticed when it is full. */
    private final Map<PublicKey, List<Hash>> voted = new LinkedHashMap<>();

    public HeldVotes(Mempool mempool) {
        this.mempool = mempool;
    }

    /**
     * Charges a vote to its author. Call it after the vote has been counted.
     *
     * @param voters the size of the voter set
     */
    public void charge(PublicKey author, PendingTransaction pending, int voters) {
        if (!pending.holdsVoteOf(author)) {
            return;
        }
        List<Hash> txids = voted.computeIfAbsent(author, _ -> new ArrayList<>());
        txids.add(pending.txid());
        int share = MAX_VOTES / voters;
        if (txids.size() > share) {
            // A quarter becomes free, so that few votes pay for a sort.
            trim(author, txids, share - share / 4);
        }
    }

    /** Either kind of payment keeps half of the room against the other. */
    private void trim(PublicKey author, List<Hash> txids, int count) {
        List<PendingTransaction> held =
                txids.stream()
                        .flatMap(txid -> mempool.find(txid).stream())
                        .filter(pending -> pending.holdsVoteOf(author))
                        .distinct()
                        .sorted(Comparator.comparing(PendingTransaction::validSince))
                        .toList();
        List<PendingTransaction> backed = held.stream().filter(HeldVotes::isBackedByQuorum).toList();
        List<PendingTransaction> others = held.stream().filter(pending -> !isBackedByQuorum(pending)).toList();
        txids.clear();
        txids.addAll(keepNewest(author, others, Math.max(count / 2, count - backed.size())));
        txids.addAll(keepNewest(author, backed, count - txids.size()));
    }

    private static List<Hash> keepNewest(PublicKey author, List<PendingTransaction> oldestFirst, int count) {
        int excess = Math.max(0, oldestFirst.size() - count);
        oldestFirst.subList(0, excess).forEach(pending -> pending.forgetVotesOf(author));
        return oldestFirst.stream().skip(excess).map(PendingTransaction::txid).toList();
    }

    /** No payer can split the voters on such a payment, and it may be old, so split ones must not displace it. */
    private static boolean isBackedByQuorum(PendingTransaction pending) {
        return pending.claimQuorum().isPresent() || pending.priority() == Priority.FINAL;
    }

    /** Returns payments that have lost votes of their quorum. Voters rarely resend those, but have the certificate. */
    public List<Hash> lostQuorums(int quorum, int limit) {
        return mempool.uncertified().stream()
                .filter(pending -> !pending.isFinal() && pending.votes() >= quorum && !pending.hasQuorum(quorum))
                .limit(limit)
                .map(PendingTransaction::txid)
                .toList();
    }

    /** Begins a new voter set, in which no vote is held yet. */
    public void clear() {
        voted.clear();
    }
}

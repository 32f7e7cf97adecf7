package io.timecoin.node.rpc.methods;

import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipChange;
import io.timecoin.node.masternode.MembershipRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The registration of one key once every final transaction has taken effect. It follows the rules of {@link
 * Membership#after}, except that a request to leave counts at once, although a voter keeps its seat for a while.
 *
 * @param deposit the output whose spending ends the registration; a masternode of the genesis has none
 * @param awaitsBlock whether a transaction in the mempool has changed it
 */
record FinalRegistration(Optional<Member> member, Optional<OutPoint> deposit, boolean awaitsBlock) {
    private static final FinalRegistration ENDED = new FinalRegistration(Optional.empty(), Optional.empty(), true);

    static FinalRegistration of(PublicKey key, NodeQuery.Registry registry, NetworkType network) {
        FinalRegistration registration = inBlocks(key, registry.membership());
        for (Transaction transaction : finalInOrder(registry.mempool())) {
            registration = registration.after(transaction, key, network);
        }
        return registration;
    }

    private static FinalRegistration inBlocks(PublicKey key, Membership membership) {
        for (MembershipChange change : membership.waiting()) {
            if (change instanceof MembershipChange.Join join && join.key().equals(key)) {
                return new FinalRegistration(Optional.of(join.member()), Optional.of(join.deposit()), false);
            }
        }
        Optional<Member> member = membership.registered().find(key).filter(_ -> !membership.asksToLeave(key));
        Optional<OutPoint> deposit =
                membership.deposits().entrySet().stream()
                        .filter(entry -> member.isPresent() && entry.getValue().equals(key))
                        .map(Map.Entry::getKey)
                        .findFirst();
        return new FinalRegistration(member, deposit, false);
    }

    /** Spends come before records, and a second registration counts only after the first has ended. */
    private FinalRegistration after(Transaction transaction, PublicKey key, NetworkType network) {
        FinalRegistration now = deposit.filter(transaction.spends()::contains).isPresent() ? ENDED : this;
        List<TxOutput> outputs = transaction.outputs();
        for (int vout = 0; vout < outputs.size(); vout++) {
            Optional<MembershipRecord> record =
                    MembershipRecord.parse(outputs.get(vout).scriptPubkey(), network)
                            .filter(one -> one.key().equals(key));
            if (record.isPresent()) {
                now = now.after(record.get(), new OutPoint(transaction.txid(), vout));
            }
        }
        return now;
    }

    private FinalRegistration after(MembershipRecord record, OutPoint output) {
        return switch (record) {
            case MembershipRecord.Join join ->
                    member.isPresent()
                            ? this
                            : new FinalRegistration(Optional.of(join.member()), Optional.of(output), true);
            case MembershipRecord.Leave _ -> member.isPresent() ? ENDED : this;
        };
    }

    /** Returns the final transactions in their order of arrival, but each after its parents, as a block has them. */
    private static List<Transaction> finalInOrder(List<PendingView> mempool) {
        SequencedMap<Hash, Transaction> left = new LinkedHashMap<>();
        mempool.stream().filter(PendingView::isFinal).forEach(one -> left.put(one.txid(), one.transaction()));
        List<Transaction> ordered = new ArrayList<>();
        Deque<Transaction> waiting = new ArrayDeque<>();
        while (!left.isEmpty() || !waiting.isEmpty()) {
            if (waiting.isEmpty()) {
                waiting.push(left.pollFirstEntry().getValue());
            }
            waiting.element().spends().stream()
                    .map(OutPoint::txid)
                    .filter(left::containsKey)
                    .findFirst()
                    .map(left::remove)
                    .ifPresentOrElse(waiting::push, () -> ordered.add(waiting.pop()));
        }
        return ordered;
    }
}

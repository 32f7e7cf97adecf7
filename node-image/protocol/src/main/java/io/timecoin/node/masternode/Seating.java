package io.timecoin.node.masternode;

import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Rewards;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds the membership after one block of rule set 3 or later (membership.md). Registrations do not queue: they change
 * no quorum, so a block may carry any number of them.
 */
final class Seating {
    private final Membership before;
    private final SortedMap<PublicKey, Member> registered = new TreeMap<>();
    private final SortedSet<PublicKey> voters;
    private final SortedSet<PublicKey> departing;
    private final SortedSet<PublicKey> unseated;
    private final SortedMap<OutPoint, PublicKey> deposits;

    /** Starts from a membership, and applies any changes that were queued under an earlier rule set. */
    Seating(Membership before) {
        this.before = before;
        before.registered().members().forEach(member -> registered.put(member.publicKey(), member));
        this.voters = before.set().keys();
        this.departing = new TreeSet<>(before.departing());
        this.unseated = new TreeSet<>(before.unseated());
        this.deposits = new TreeMap<>(before.deposits());
        before.waiting().forEach(this::dequeue);
    }

    private void dequeue(MembershipChange change) {
        switch (change) {
            case MembershipChange.Join(Member member, OutPoint deposit) -> join(member, deposit);
            case MembershipChange.Leave(PublicKey key) -> leave(key);
        }
    }

    /** Applies an admissible motion. */
    void applyMotion(Motion motion) {
        PublicKey key = motion.key();
        switch (motion.kind()) {
            case SEAT -> {
                voters.add(key);
                unseated.remove(key);
            }
            case UNSEAT -> {
                voters.remove(key);
                unseated.add(key);
            }
            case DEPART, ABSENT -> deregister(key);
        }
    }

    /** Spends come before registrations, so one transaction can replace a registration. */
    void add(Transaction transaction, NetworkType network) {
        for (OutPoint spent : transaction.spends()) {
            PublicKey key = deposits.remove(spent);
            if (key != null) {
                leave(key);
            }
        }
        Hash txid = transaction.txid();
        for (int vout = 0; vout < transaction.outputs().size(); vout++) {
            OutPoint outpoint = new OutPoint(txid, vout);
            MembershipRecord.parse(transaction.outputs().get(vout).scriptPubkey(), network)
                    .ifPresent(record -> add(record, outpoint));
        }
    }

    private void add(MembershipRecord record, OutPoint outpoint) {
        switch (record) {
            case MembershipRecord.Join(Member member, _, _) -> join(member, outpoint);
            case MembershipRecord.Leave(PublicKey key, _) -> leave(key);
        }
    }

    /** A departing voter that registers again keeps its seat. Any other registered key has to leave first. */
    private void join(Member member, OutPoint deposit) {
        PublicKey key = member.publicKey();
        if (departing.remove(key)) {
            deposits.values().remove(key);
        } else if (registered.containsKey(key) || registered.size() >= Rewards.MAX_MASTERNODES) {
            return;
        }
        registered.put(key, member);
        deposits.put(deposit, key);
    }

    private void leave(PublicKey key) {
        if (needsMotion(key)) {
            departing.add(key);
        } else {
            deregister(key);
        }
    }

    private boolean needsMotion(PublicKey leaver) {
        return voters.contains(leaver);
    }

    private void deregister(PublicKey key) {
        if (registered.remove(key) != null) {
            voters.remove(key);
            departing.remove(key);
            unseated.remove(key);
            deposits.values().remove(key);
        }
    }

    /** Deregisters every voter except these. */
    void retainVoters(Set<PublicKey> kept) {
        voters.stream().filter(key -> !kept.contains(key)).toList().forEach(this::deregister);
    }

    /** Returns the result: a new set if a seat has changed, and the same instance if nothing has. */
    Membership membership() {
        Membership after = changesSeats() ? newSet() : build(before.number(), before.earlier(), before.closings());
        return after.equals(before) ? before : after;
    }

    private boolean changesSeats() {
        return !voters.equals(before.set().keys());
    }

    /** The result under the next set number. */
    Membership newSet() {
        return build(before.number() + 1, before.retainedSets(), before.closings());
    }

    /** The result of a closing block, given the height of the latest settlement. */
    Membership closedSet(long lastSettle) {
        long next = before.number() + 1;
        return build(next, before.retainedSets(), new Closings(next, lastSettle));
    }

    private Membership build(long number, List<MemberSet> earlier, Closings closings) {
        List<Member> all = List.copyOf(registered.values());
        return new Membership(
                number,
                new MemberSet(all.stream().filter(one -> voters.contains(one.publicKey())).toList()),
                earlier,
                List.of(),
                deposits,
                new MemberSet(all),
                departing,
                unseated,
                before.branch(),
                closings);
    }
}

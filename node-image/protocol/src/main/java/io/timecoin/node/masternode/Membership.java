package io.timecoin.node.masternode;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RecoveryMark;
import io.timecoin.node.chain.Rewards;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The masternodes of the next height, derived from the chain (membership.md): the genesis set, updated by the
 * registrations, deregistrations and motions in blocks. The voters change by at most one per block.
 *
 * @param number the set number: 0 at the genesis, incremented with each change of the voters and each settlement, and
 *     raised by a rewind
 * @param set the voters, who decide the next height
 * @param earlier up to {@link #KEPT} previous voter sets of this branch, newest last
 * @param waiting committed changes that are queued to take effect, in order; empty under rule set 3
 * @param deposits the registration outputs of masternodes; spending one deregisters its masternode
 * @param registered voters and standbys
 * @param departing voters that have asked to leave, and keep their seats until a motion removes them
 * @param unseated standbys that lost their seats for inactivity, and need no new endorsement
 * @param branch the part of the chain since its latest rewind
 * @param closings the traces of the latest closing blocks
 */
public record Membership(
        long number,
        MemberSet set,
        List<MemberSet> earlier,
        List<MembershipChange> waiting,
        SortedMap<OutPoint, PublicKey> deposits,
        MemberSet registered,
        SortedSet<PublicKey> departing,
        SortedSet<PublicKey> unseated,
        Branch branch,
        Closings closings) {
    /** The minimum number of voters that a deregistration may leave. */
    public static final int LEAST = 3;

    /** The number of previous voter sets that are retained. */
    public static final int KEPT = 16;

    private static final Bytes DOMAIN = Bytes.utf8("TIME membership/1\n");

    public Membership {
        earlier = List.copyOf(earlier);
        waiting = List.copyOf(waiting);
        deposits = Collections.unmodifiableSortedMap(new TreeMap<>(deposits));
        departing = Collections.unmodifiableSortedSet(new TreeSet<>(departing));
        unseated = Collections.unmodifiableSortedSet(new TreeSet<>(unseated));
    }

    /** A membership in which every registered masternode votes, as before rule set 3. */
    public Membership(
            long number,
            MemberSet set,
            List<MemberSet> earlier,
            List<MembershipChange> waiting,
            SortedMap<OutPoint, PublicKey> deposits) {
        this(
                number,
                set,
                earlier,
                waiting,
                deposits,
                set,
                new TreeSet<>(),
                new TreeSet<>(),
                Branch.ORIGINAL,
                Closings.NONE);
    }

    /** The masternodes of the first height. */
    public static Membership genesis(MemberSet set) {
        return new Membership(0, set, List.of(), List.of(), new TreeMap<>());
    }

    /** The registered masternodes that have no seat, sorted by key. */
    public List<Member> standbys() {
        return registered.members().stream().filter(one -> !set.contains(one.publicKey())).toList();
    }

    /** The masternodes that share the rewards of the next block. */
    public MemberSet rewarded(AdmissionRule admission) {
        return admission == AdmissionRule.ENDORSED ? set : registered;
    }

    /** The standby with this key, in logarithmic time. */
    public Optional<Member> standby(PublicKey key) {
        return registered.find(key).filter(_ -> !set.contains(key));
    }

    /** Whether a voter has asked to leave, under any rule set, and still votes. */
    public boolean asksToLeave(PublicKey key) {
        return departing.contains(key) || waiting.contains(new MembershipChange.Leave(key));
    }

    /** Returns the hash that the next block's coinbase commits to under rule set 3 (protocol.md, Blocks). */
    public Hash hash() {
        return Sha256.hash(DOMAIN, MembershipCodec.committed(this));
    }

    /** Returns the collateral outputs of registered and queued masternodes. Spending one deregisters its masternode. */
    public SortedSet<OutPoint> collateral() {
        SortedSet<OutPoint> locked = new TreeSet<>(deposits.keySet());
        waiting.stream()
                .filter(MembershipChange.Join.class::isInstance)
                .map(MembershipChange.Join.class::cast)
                .forEach(join -> locked.add(join.deposit()));
        return locked;
    }

    /** Returns the number of the first voter set of this branch that no closing block has ended. */
    public long firstOpenSet() {
        return Math.max(closings.firstOpenSet(), branch.firstSet());
    }

    /** Returns the voter set with this number, or empty if it is not retained or does not exist yet. */
    public Optional<MemberSet> setOf(long wanted) {
        if (wanted == number) {
            return Optional.of(set);
        }
        long index = earlier.size() - (number - wanted);
        return wanted < number && index >= 0 ? Optional.of(earlier.get((int) index)) : Optional.empty();
    }

    /**
     * Returns the membership after the next block, which must be valid.
     *
     * @param admission the chain's admission rule; on a closed chain, only a recovery, a rewind or a settlement changes
     *     the membership
     */
    public Membership after(Block block, NetworkType network, AdmissionRule admission) {
        Optional<RecoveryMark> recovery = RecoveryMark.of(block);
        if (recovery.isPresent()) {
            return recovered(recovery.get().seated());
        }
        Branch next = branch.after(block);
        if (!next.equals(branch)) {
            return new Membership(
                    next.firstSet(),
                    set,
                    List.of(),
                    waiting,
                    deposits,
                    registered,
                    departing,
                    unseated,
                    next,
                    closings);
        }
        Optional<BlockTerms> seated = BlockTerms.of(block).filter(terms -> terms.rules().hasSeats());
        if (admission == AdmissionRule.CLOSED && seated.filter(BlockTerms::settles).isEmpty()) {
            return this;
        }
        if (seated.isEmpty()) {
            List<MembershipChange> queue = new MembershipQueue(this, network).with(block).changes();
            return withoutSeats(number, set, earlier, queue, deposits).applyNextQueued();
        }
        Seating seating = new Seating(this);
        seated.get().motion().ifPresent(seating::applyMotion);
        block.transactions().stream().skip(1).forEach(spend -> seating.add(spend, network));
        return seated.get().closes()
                ? seating.closedSet(seated.get().settles() ? block.height() : closings.lastSettle())
                : seating.membership();
    }

    /**
     * The masternodes after a recovery, under any rule set: the other voters are deregistered, and a new set begins.
     *
     * @param survivors at least one of them is a voter
     */
    public Membership recovered(Set<PublicKey> survivors) {
        Seating seating = new Seating(this);
        seating.retainVoters(survivors);
        return seating.newSet();
    }

    /**
     * Returns the voter sets that are remembered after the next change: the earlier ones and the current one, up to
     * {@link #KEPT}.
     */
    List<MemberSet> retainedSets() {
        List<MemberSet> sets = new ArrayList<>(earlier);
        sets.add(set);
        return sets.subList(Math.max(0, sets.size() - KEPT), sets.size());
    }

    /** Returns the membership after a number of blocks without new changes. Queued changes still take effect. */
    public Membership afterQuiet(long blocks) {
        Membership reached = this;
        for (long i = 0; i < blocks && !reached.waiting.isEmpty(); i++) {
            Membership next = reached.applyNextQueued();
            if (next.equals(reached)) {
                // The queue is stuck, and the number of blocks may come from a forged height.
                break;
            }
            reached = next;
        }
        return reached;
    }

    /** Applies the first queued change that may take effect. */
    private Membership applyNextQueued() {
        for (MembershipChange change : waiting) {
            switch (change) {
                case MembershipChange.Join join -> {
                    if (!set.contains(join.key()) && set.size() < Rewards.MAX_MASTERNODES) {
                        return applyJoin(join);
                    }
                }
                case MembershipChange.Leave leave -> {
                    Optional<MembershipChange.Join> again = queuedJoin(leave.key());
                    if (again.isPresent()) {
                        return applyRejoin(leave, again.get());
                    }
                    if (set.size() > LEAST) {
                        return applyLeave(leave);
                    }
                }
            }
        }
        return this;
    }

    private Optional<MembershipChange.Join> queuedJoin(PublicKey key) {
        return waiting.stream()
                .filter(change -> change.key().equals(key))
                .flatMap(change -> change instanceof MembershipChange.Join join ? Stream.of(join) : Stream.empty())
                .findFirst();
    }

    private Membership applyJoin(MembershipChange.Join join) {
        return next(with(join.member()), List.of(join), depositsWith(join));
    }

    private Membership applyLeave(MembershipChange.Leave leave) {
        return next(without(leave.key()), List.of(leave), depositsWithout(leave.key()));
    }

    /** Re-registers a masternode with another tier or address. The voters and the set number stay the same. */
    private Membership applyRejoin(MembershipChange.Leave leave, MembershipChange.Join join) {
        List<Member> members = without(leave.key());
        members.add(join.member());
        return withoutSeats(
                number, new MemberSet(members), earlier, waitingWithout(List.of(leave, join)), depositsWith(join));
    }

    private Membership next(
            List<Member> members, List<MembershipChange> done, SortedMap<OutPoint, PublicKey> nextDeposits) {
        return withoutSeats(number + 1, new MemberSet(members), retainedSets(), waitingWithout(done), nextDeposits);
    }

    /** Returns a membership of this branch in which every registered masternode votes. */
    private Membership withoutSeats(
            long nextNumber,
            MemberSet voters,
            List<MemberSet> retained,
            List<MembershipChange> queue,
            SortedMap<OutPoint, PublicKey> nextDeposits) {
        return new Membership(
                nextNumber,
                voters,
                retained,
                queue,
                nextDeposits,
                voters,
                new TreeSet<>(),
                new TreeSet<>(),
                branch,
                closings);
    }

    private List<Member> with(Member member) {
        List<Member> members = new ArrayList<>(set.members());
        members.add(member);
        return members;
    }

    private List<Member> without(PublicKey key) {
        List<Member> members = new ArrayList<>(set.members());
        members.removeIf(member -> member.publicKey().equals(key));
        return members;
    }

    private List<MembershipChange> waitingWithout(List<MembershipChange> done) {
        return waiting.stream().filter(change -> !done.contains(change)).toList();
    }

    private SortedMap<OutPoint, PublicKey> depositsWithout(PublicKey key) {
        SortedMap<OutPoint, PublicKey> left = new TreeMap<>(deposits);
        left.values().removeIf(key::equals);
        return left;
    }

    private SortedMap<OutPoint, PublicKey> depositsWith(MembershipChange.Join join) {
        SortedMap<OutPoint, PublicKey> kept = depositsWithout(join.key());
        kept.put(join.deposit(), join.key());
        return kept;
    }
}

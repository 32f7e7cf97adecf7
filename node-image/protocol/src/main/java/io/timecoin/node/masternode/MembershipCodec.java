package io.timecoin.node.masternode;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Serializes a {@link Membership} with the encoding of protocol.md, Types. */
public final class MembershipCodec {
    private static final int MIN_TEXT_BYTES = Long.BYTES;

    private MembershipCodec() {}

    /**
     * Serializes for storage. Seats, the branch and the closings are appended only if needed, so older releases can
     * read the states that they know.
     */
    public static Bytes write(Membership membership) {
        BincodeWriter out = new BincodeWriter().u64(membership.number());
        write(out, membership.set());
        out.list(membership.earlier(), set -> write(out, set));
        writeRequests(out, membership);
        Branch branch = membership.branch();
        Closings closings = membership.closings();
        boolean hasClosings = !closings.equals(Closings.NONE);
        boolean needsBranch = branch.isRewound() || hasClosings;
        if (!membership.standbys().isEmpty() || !membership.departing().isEmpty() || needsBranch) {
            writeSeats(out, membership);
        }
        if (needsBranch) {
            out.u64(branch.height()).u64(branch.firstSet());
        }
        if (hasClosings) {
            out.u64(closings.firstOpenSet()).u64(closings.lastSettle());
        }
        return out.toBytes();
    }

    /**
     * Returns the bytes that {@link Membership#hash} covers: everything except the earlier sets, the branch and the
     * closings, which follow from the blocks that raised the number.
     */
    static Bytes committed(Membership membership) {
        BincodeWriter out = new BincodeWriter().u64(membership.number());
        write(out, membership.set());
        writeRequests(out, membership);
        writeSeats(out, membership);
        return out.toBytes();
    }

    private static void writeRequests(BincodeWriter out, Membership membership) {
        out.list(membership.waiting(), change -> write(out, change));
        out.list(
                List.copyOf(membership.deposits().entrySet()),
                deposit -> out.outPoint(deposit.getKey()).raw(deposit.getValue().bytes()));
    }

    private static void writeSeats(BincodeWriter out, Membership membership) {
        out.list(membership.standbys(), member -> write(out, member));
        out.list(List.copyOf(membership.departing()), key -> out.raw(key.bytes()));
        out.list(List.copyOf(membership.unseated()), key -> out.raw(key.bytes()));
    }

    /**
     * Deserializes the output of {@link #write}.
     *
     * @throws IllegalArgumentException if the input is malformed
     */
    public static Membership read(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        long number = in.u64();
        MemberSet set = readSet(in);
        List<MemberSet> earlier = in.list(MIN_TEXT_BYTES, () -> readSet(in));
        List<MembershipChange> waiting = in.list(1 + PublicKey.LENGTH, () -> readChange(in));
        SortedMap<OutPoint, PublicKey> deposits = new TreeMap<>();
        in.list(PublicKey.LENGTH, () -> deposits.put(in.outPoint(), in.publicKey()) == null);
        if (!in.hasRemaining()) {
            return new Membership(number, set, earlier, waiting, deposits);
        }
        List<Member> registered = new ArrayList<>(set.members());
        registered.addAll(in.list(PublicKey.LENGTH, () -> readMember(in)));
        SortedSet<PublicKey> departing = readKeys(in);
        SortedSet<PublicKey> unseated = readKeys(in);
        Branch branch = in.hasRemaining() ? new Branch(in.u64(), in.u64()) : Branch.ORIGINAL;
        Closings closings = in.hasRemaining() ? new Closings(in.u64(), in.u64()) : Closings.NONE;
        in.end();
        return new Membership(
                number,
                set,
                earlier,
                waiting,
                deposits,
                new MemberSet(registered),
                departing,
                unseated,
                branch,
                closings);
    }

    private static SortedSet<PublicKey> readKeys(BincodeReader in) {
        return new TreeSet<>(in.list(PublicKey.LENGTH, in::publicKey));
    }

    private static void write(BincodeWriter out, MemberSet set) {
        out.list(set.members(), member -> write(out, member));
    }

    private static MemberSet readSet(BincodeReader in) {
        return new MemberSet(in.list(PublicKey.LENGTH, () -> readMember(in)));
    }

    private static void write(BincodeWriter out, Member member) {
        out.raw(member.publicKey().bytes())
                .text(member.tier().wireName())
                .text(member.rewardAddress())
                .text(member.name());
    }

    private static Member readMember(BincodeReader in) {
        return new Member(in.publicKey(), MasternodeTier.fromWireName(in.text()), in.text(), in.text());
    }

    private static void write(BincodeWriter out, MembershipChange change) {
        switch (change) {
            case MembershipChange.Join(Member member, OutPoint deposit) -> {
                out.bool(true);
                write(out, member);
                out.outPoint(deposit);
            }
            case MembershipChange.Leave(PublicKey key) -> out.bool(false).raw(key.bytes());
        }
    }

    private static MembershipChange readChange(BincodeReader in) {
        return in.bool()
                ? new MembershipChange.Join(readMember(in), in.outPoint())
                : new MembershipChange.Leave(in.publicKey());
    }
}

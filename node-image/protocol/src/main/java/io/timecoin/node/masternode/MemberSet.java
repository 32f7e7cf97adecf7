package io.timecoin.node.masternode;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A non-empty set of masternodes, such as the voters of a height, sorted by public key. */
public record MemberSet(List<Member> members) {
    public MemberSet {
        members = members.stream().sorted(Comparator.comparing(Member::publicKey)).toList();
        if (members.isEmpty()) {
            throw new IllegalArgumentException("a member set needs at least one masternode");
        }
        for (int i = 1; i < members.size(); i++) {
            if (members.get(i - 1).publicKey().equals(members.get(i).publicKey())) {
                throw new IllegalArgumentException("two masternodes with the key " + members.get(i).publicKey());
            }
        }
    }

    /** n: the number of masternodes. */
    public int size() {
        return members.size();
    }

    /** q = ⌈2n/3⌉: the votes that a decision needs. */
    public int quorum() {
        return quorumOf(members.size());
    }

    /** The quorum of a set of this size. */
    public static int quorumOf(int voters) {
        return (2 * voters + 2) / 3;
    }

    /** f = ⌈n/3⌉ − 1: the number of Byzantine masternodes that the set tolerates. */
    public int faulty() {
        return (members.size() - 1) / 3;
    }

    /** n − q + 1: the number of votes that includes an honest one, if fewer than n/3 are faulty. */
    public int honestWitness() {
        return members.size() - quorum() + 1;
    }

    /** Returns the masternode with this key. Uses binary search, because every vote needs a lookup. */
    public Optional<Member> find(PublicKey key) {
        int low = 0;
        int high = members.size() - 1;
        while (low <= high) {
            int middle = (low + high) / 2;
            int order = members.get(middle).publicKey().compareTo(key);
            if (order == 0) {
                return Optional.of(members.get(middle));
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return Optional.empty();
    }

    /** Returns the keys in a new mutable set. */
    public SortedSet<PublicKey> keys() {
        return members.stream().map(Member::publicKey).collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean contains(PublicKey key) {
        return find(key).isPresent();
    }

    /** The leader of a round from rule set 5 on: index (height + round) mod n. */
    public Member leaderInTurn(long height, int round) {
        return members.get(Math.floorMod(height + round, members.size()));
    }

    /**
     * The leader of a round below rule set 5: index (LE64(SHA-256(previousHash ‖ LE64(height − 1))[0..8]) mod n +
     * round) mod n, unsigned.
     */
    public Member leader(Hash previousHash, long height, int round) {
        Hash seed = Sha256.hash(previousHash.bytes(), LittleEndian.u64(height - 1));
        long first = Long.remainderUnsigned(LittleEndian.readU64(seed.bytes(), 0), members.size());
        return members.get((int) ((first + round) % members.size()));
    }
}

package io.timecoin.node.masternode;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * The part of a chain since its latest rewind (rewind.md, How a rewind works). Each branch has voter set numbers and a
 * voting ID of its own, so nothing that was signed on a dropped one is valid on it.
 *
 * @param height of the rewind block; 0 for a chain that was never rewound
 * @param firstSet the number of its first voter set, which is the time of the rewind in milliseconds since 1970; 0 if
 *     there was none
 */
public record Branch(long height, long firstSet) {
    /** The branch that begins with the genesis. */
    public static final Branch ORIGINAL = new Branch(0, 0);

    private static final Bytes DOMAIN = Bytes.utf8("TIME branch/1\n");

    /** Returns what the proposals and votes for a rewind block sign in place of the chain ID. */
    public static Hash rewindVotingId(Hash chainId) {
        return derive(chainId, 0);
    }

    /**
     * Returns the set number for a rewind at this time. If a wrong clock has put an earlier rewind into the future, the
     * time is added to the current number, because set numbers only grow.
     */
    public static long firstSetAt(Instant time, long currentSet) {
        long millis = time.toEpochMilli();
        return millis > currentSet ? millis : currentSet + millis;
    }

    /** Returns the times for which {@link #firstSetAt} may have given this number. */
    public static Stream<Instant> timesOf(long firstSet, long currentSet) {
        return Stream.of(firstSet, firstSet - currentSet)
                .map(Instant::ofEpochMilli)
                .filter(time -> firstSetAt(time, currentSet) == firstSet);
    }

    /** Whether a rewind began this branch. */
    public boolean isRewound() {
        return !equals(ORIGINAL);
    }

    /** Returns what the proposals and votes of a height of this branch sign in place of the chain ID. */
    public Hash votingId(Hash chainId, long at) {
        if (!isRewound()) {
            return chainId;
        }
        return at == height ? rewindVotingId(chainId) : derive(chainId, firstSet);
    }

    /** Returns the branch of a block whose parent is on this one. */
    public Branch after(Block block) {
        return BlockTerms.rewindOf(block).map(set -> new Branch(block.height(), set)).orElse(this);
    }

    /**
     * Whether a chain with its head on this branch lacks the rewind block of a later one, although it has a block of
     * that height.
     */
    public boolean isDroppedBy(Branch other, long head) {
        return other.firstSet > firstSet && other.height <= head;
    }

    private static Hash derive(Hash chainId, long set) {
        return Sha256.hash(DOMAIN, chainId.bytes(), LittleEndian.u64(set));
    }
}

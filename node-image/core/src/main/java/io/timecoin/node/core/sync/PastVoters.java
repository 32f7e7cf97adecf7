package io.timecoin.node.core.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.sync.BlockSource;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The voters of every height up to a head, as they follow from the stored blocks that changed the membership. Pruning
 * keeps those.
 */
final class PastVoters {
    /** The voters of a height, and the branch of the block below it. */
    record Era(MemberSet voters, Branch branch) {}

    /** By the first height of each. */
    private final NavigableMap<Long, Era> eras = new TreeMap<>();

    private Membership membership;
    private long height;

    private PastVoters(Genesis genesis) {
        membership = Membership.genesis(genesis.memberSet());
        eras.put(1L, new Era(membership.set(), membership.branch()));
    }

    /**
     * Reads each change once. Returns empty if the stored ones do not lead to the head's membership, as after an older
     * release has pruned them.
     */
    static Optional<PastVoters> read(Genesis genesis, BlockSource stored, long head, Membership atHead) {
        PastVoters past = new PastVoters(genesis);
        for (long change : stored.membershipChanges(0, Integer.MAX_VALUE)) {
            if (change > head) {
                break;
            }
            Optional<Block> block = stored.block(change).map(CertifiedBlock::block);
            if (block.isEmpty()) {
                return Optional.empty();
            }
            past.passQuietBlocks(change - 1);
            past.reach(change, past.membership.after(block.get(), genesis.type(), genesis.admission()));
        }
        past.passQuietBlocks(head);
        return Optional.of(past)
                .filter(_ -> past.membership.number() == atHead.number() && past.membership.set().equals(atHead.set()));
    }

    /** Returns the era of a height from 1 up to the head. */
    Era at(long decided) {
        return Objects.requireNonNull(eras.floorEntry(decided)).getValue();
    }

    /** Changes that wait in the queue take effect in blocks that carry none. */
    private void passQuietBlocks(long through) {
        while (height < through && !membership.afterQuiet(1).equals(membership)) {
            reach(height + 1, membership.afterQuiet(1));
        }
    }

    private void reach(long reached, Membership after) {
        if (after.number() != membership.number()) {
            eras.put(reached + 1, new Era(after.set(), after.branch()));
        }
        height = reached;
        membership = after;
    }
}

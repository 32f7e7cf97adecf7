package io.timecoin.node.core.state;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.BlockVerdict;
import io.timecoin.node.masternode.Membership;
import java.util.Optional;
import java.util.function.Function;

/** The validation of one block on top of the head. It keeps its results, so that the block's commit repeats nothing. */
final class BlockValidation {
    private final Block block;
    private final Function<Block, Membership> membershipAfter;
    private BlockRules.Check check;
    private Optional<Membership> membership = Optional.empty();

    BlockValidation(Block block, BlockRules.Check check, Function<Block, Membership> membershipAfter) {
        this.block = block;
        this.check = check;
        this.membershipAfter = membershipAfter;
    }

    boolean isOf(Block other) {
        return block.equals(other);
    }

    /** Like {@link BlockRules.Check#advance}, but a complete validation returns its verdict again. */
    Optional<BlockVerdict> advance(int limit) {
        Optional<BlockVerdict> verdict = check.advance(limit);
        if (verdict.isPresent()) {
            // Also frees the working memory of the check, megabytes for a full block.
            check = _ -> verdict;
        }
        return verdict;
    }

    /** Returns the membership after the block, which must be valid. */
    Membership membership() {
        if (membership.isEmpty()) {
            membership = Optional.of(membershipAfter.apply(block));
        }
        return membership.get();
    }
}

package io.timecoin.node.core.consensus;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockVerdict;
import io.timecoin.node.chain.KnownPayments;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.core.state.BlockBudget;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.VoterActivity;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.Slices;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Commits the blocks that consensus decides, and reports how late they are.
 *
 * @param rebuiltFor the height of the last block that caused a rebuild of the UTXO set, or 0
 */
record BlockCommitter(
        PublicKey own,
        LocalChain chain,
        KnownPayments known,
        BlockBudget budget,
        MissedSlots missedSlots,
        VoterActivity activity,
        long rebuiltFor,
        Slices slices,
        Step<NodeEffect> step) {
    /**
     * The first turn leaves this long to the payments that waited for the block's votes. Each turn has as long for its
     * commit and the payments that queued behind it.
     */
    static final Duration TURN = Duration.ofMillis(60);

    /** Voters commit a quarter at a time, so that the others are a quorum that approves payments meanwhile. */
    static final int TURNS = 4;

    /**
     * Records a decision. Returns whether its commit waits for {@link NodeTimer.CommitDue}.
     *
     * @param took the time since the block was due
     */
    boolean decided(Block block, int round, Duration took) {
        budget.decided(BlockBudget.bytes(block), round, took);
        boolean pauses = changes(block).size() >= slices.pausedChanges();
        if (pauses) {
            int turn = chain.members().keys().headSet(own).size() % TURNS;
            step.add(new NodeEffect.Arm(new NodeTimer.CommitDue(block.height()), TURN.multipliedBy(turn + 1L)));
        }
        return pauses;
    }

    /** Returns whether the block is large, and its commit waits for {@link NodeAction.PrepareCommit}. */
    boolean prepare(Block block) {
        List<UtxoChange> changes = changes(block);
        boolean isLarge = changes.size() >= slices.preparedChanges();
        if (isLarge) {
            step.add(new NodeAction.PrepareCommit(block, changes));
            chain.prepareMembership(block, known);
        }
        return isLarge;
    }

    /** An invalid block has none, so its commit fails at once. */
    private List<UtxoChange> changes(Block block) {
        return chain.check(block, known) instanceof BlockVerdict.Valid(_, var changes) ? changes : List.of();
    }

    /**
     * Commits a decided block, or returns why it cannot.
     *
     * @param byCertificate whether a peer's certificate decided it, so that only this node may be late
     * @param took the time since the block was due
     */
    Optional<String> commit(CertifiedBlock block, boolean byCertificate, Duration took) {
        PublicKey leader = chain.next().leader(block.certificate().round());
        Optional<String> refusal = chain.commit(block, known);
        if (refusal.isEmpty()) {
            CommitCertificate certificate = block.certificate();
            activity.signedHeight(certificate);
            activity.led(leader, block.height());
            boolean isExtra = block.block().isExtra();
            boolean missed = !isExtra && !byCertificate && missedSlots.decided(step.now().isAfter(chain.nextSlot()));
            step.add(
                    new NodeReport.BlockCommitted(
                            block.height(),
                            block.block().hash(),
                            certificate.round(),
                            certificate.signatures().size(),
                            took,
                            missed,
                            isExtra));
        }
        return refusal;
    }

    /**
     * Handles a certified block that cannot be committed, and returns why the node stops signing. If the block itself
     * is sound, this node's UTXO set is corrupt and is rebuilt from the blocks. If the same block fails again, the node
     * halts.
     */
    String failed(Block block, String refusal) {
        if (block.height() == rebuiltFor || !chain.isSoundSuccessor(block)) {
            String reason = "a decided block cannot be committed: " + refusal;
            step.add(new NodeReport.Halted(reason));
            return reason;
        }
        step.add(new NodeReport.UtxoMismatch(block.height(), refusal));
        step.add(new Write.Rebuild(block.height()));
        step.add(new NodeEffect.Restart());
        return "its UTXO set is corrupt and is being rebuilt from the blocks: " + refusal;
    }
}

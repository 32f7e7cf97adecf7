package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.status.ProofStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Optional;

/**
 * The part of the blocks gate that waits for the block which proves a change. A heartbeat shows only that a voter runs,
 * not that it can sign.
 */
public final class FirstBlock {

    private FirstBlock() {}

    /** Whether this block is all that kept the gates from passing at the last sample. */
    public static boolean isAwaited(RolloutStatus rollout) {
        return Optional.ofNullable(rollout.proof()).filter(ProofStatus::awaitsFirstBlock).isPresent();
    }

    static Verdict evaluate(GateContext context) {
        List<Masternode> unsigned =
                context.signers().stream().filter(one -> context.demands().signers().contains(one.name())).toList();
        if (unsigned.isEmpty()) {
            return Verdict.pass();
        }
        List<String> names = unsigned.stream().map(Masternode::name).toList();
        long from =
                unsigned.stream()
                        .mapToLong(one -> Math.max(context.seenAt(one), context.lastSigned(one)))
                        .min()
                        .orElseThrow();
        String block =
                context.spec().rollout().gates().blocks().signedByUpgraded()
                        ? "a block above height %d is signed by %s".formatted(from, MessageText.abbreviate(names))
                        : "there is a block above height " + from;
        String message = "the change is unproven until " + block + BlocksGate.nextDue(context);
        return context.network().height() > from
                ? new Verdict.Fail(message, Verdict.Cause.FIRST_BLOCK, names)
                : BlocksGate.missingBlocks(context, false, message, Verdict.Cause.FIRST_BLOCK);
    }
}

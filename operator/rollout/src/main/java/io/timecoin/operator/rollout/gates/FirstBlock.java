package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.crds.v1alpha1.status.GateStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Objects;

/**
 * The part of the blocks gate that waits for the block which proves a change. A heartbeat shows only that a voter runs,
 * not that it can sign.
 */
public final class FirstBlock {
    private static final String AWAITED = "the change is unproven until ";

    private FirstBlock() {}

    /** Whether this block is all that kept the gates from passing at the last sample. */
    public static boolean isAwaited(RolloutStatus rollout) {
        List<GateStatus> failing = rollout.gates().stream().filter(gate -> !gate.passed()).toList();
        return failing.size() == 1 && Objects.requireNonNullElse(failing.getFirst().message(), "").startsWith(AWAITED);
    }

    /**
     * Whether another masternode has seen this voter sign a block since its start. With {@code signedByUpgraded:
     * false}, any block since then counts.
     */
    public static boolean isSigned(GateContext context, Masternode voter) {
        Network network = context.network();
        long reached =
                context.spec().rollout().gates().blocks().signedByUpgraded()
                        ? network.nodeId(voter).map(network.activity()::lastSigned).orElse(0L)
                        : network.height();
        return reached > heightBefore(context, voter);
    }

    static Verdict evaluate(GateContext context) {
        List<Masternode> unsigned =
                context.signers().stream()
                        .filter(one -> context.demands().signers().contains(one.name()) && !isSigned(context, one))
                        .toList();
        if (unsigned.isEmpty()) {
            return Verdict.pass();
        }
        List<String> names = unsigned.stream().map(Masternode::name).toList();
        long from = unsigned.stream().mapToLong(one -> heightBefore(context, one)).min().orElseThrow();
        String block =
                context.spec().rollout().gates().blocks().signedByUpgraded()
                        ? "a block above height %d is signed by %s".formatted(from, MessageText.abbreviate(names))
                        : "there is a block above height " + from;
        String message = AWAITED + block + BlocksGate.nextDue(context);
        return context.network().height() > from
                ? Verdict.fail(message).about(names.toArray(String[]::new))
                : BlocksGate.missingBlocks(context, false, message);
    }

    /**
     * The slots of a chain that catches up are all in the past, so there only the baseline tells which blocks are new.
     */
    private static long heightBefore(GateContext context, Masternode voter) {
        long bySlot = Baselines.heightAt(context, voter.instance().map(Instance::startedAt).orElse(context.now()));
        long byBaseline = context.baseline().map(GateBaseline::height).orElse(bySlot);
        return Math.max(Math.min(bySlot, byBaseline), context.demands().seatedAt().getOrDefault(voter.name(), 0L));
    }
}

package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.text.MessageText;

/** Checks that each masternode passes its readiness probe, is synced, and is near the head of the chain. */
final class ReadyGate implements Gate {
    @Override
    public Verdict evaluate(GateContext context) {
        return context.checkEachStatus((masternode, status) -> evaluate(context, masternode, status));
    }

    private static Verdict evaluate(GateContext context, Masternode masternode, NodeStatus status) {
        long behind = context.network().height() - status.chain().height();
        long allowed = context.spec().rollout().gates().maxHeightLag();
        if (behind > allowed) {
            return Verdict.fail(
                    "%s is %s behind height %d, expected at most %d"
                            .formatted(
                                    masternode.name(),
                                    MessageText.count(behind, "block"),
                                    context.network().height(),
                                    allowed));
        }
        if (!status.synced()) {
            return Verdict.fail("%s is not synced at height %d".formatted(masternode.name(), status.chain().height()));
        }
        // The payments gate and the proof judge a voter that only signs blocks.
        boolean signsOnly = status.signsBlocks() && !status.counts() && masternode.unreadySidecar().isEmpty();
        if (!masternode.ready() && !signsOnly) {
            return Verdict.fail(
                    masternode.name() + " is not ready" + masternode.unreadySidecar().map(": "::concat).orElse(""));
        }
        return Verdict.pass();
    }
}

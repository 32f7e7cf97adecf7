package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.text.Words;

/** Checks that each masternode passes its readiness probe, is synced, and is near the head of the chain. */
final class ReadyGate implements Gate {
    @Override
    public Verdict judge(Trial trial) {
        return trial.eachAnswer((masternode, status) -> judge(trial, masternode, status));
    }

    private static Verdict judge(Trial trial, Masternode masternode, NodeStatus status) {
        long behind = trial.network().height() - status.chain().height();
        long allowed = trial.spec().rollout().gates().maxHeightLag();
        if (behind > allowed) {
            return Verdict.fail(
                    "%s is %s behind height %d, expected at most %d"
                            .formatted(
                                    masternode.name(),
                                    Words.count(behind, "block"),
                                    trial.network().height(),
                                    allowed));
        }
        if (!status.synced()) {
            return Verdict.fail(
                    "%s is not synced at height %d"
                            .formatted(masternode.name(), status.chain().height()));
        }
        if (!masternode.ready()) {
            return Verdict.fail(masternode.name() + " is not ready");
        }
        return Verdict.pass();
    }
}

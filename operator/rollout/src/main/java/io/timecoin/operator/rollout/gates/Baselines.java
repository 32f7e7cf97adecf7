package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import java.time.Duration;

/**
 * Captures a baseline: the current time, the height, and the counters of missed slots and handshakes. Nodes report only
 * totals since their start, so the gates subtract the baseline to learn what has happened since.
 */
final class Baselines {
    private Baselines() {}

    /** The handshakes of the checked masternodes since they started, excluding failed ones with unknown peers. */
    record Handshakes(long completed, long failed) {
        Handshakes since(GateBaseline from) {
            return new Handshakes(completed - from.handshakes(), failed - from.failedHandshakes());
        }

        long ended() {
            return completed + failed;
        }
    }

    static Handshakes handshakes(GateContext context) {
        long completed = 0;
        long failed = 0;
        for (Masternode masternode : context.members()) {
            NodeStatus.Handshakes counted =
                    context.network()
                            .statusOf(masternode)
                            .map(NodeStatus::handshakes)
                            .orElse(NodeStatus.Handshakes.NONE);
            completed += counted.completed();
            failed += counted.failed() - counted.failedWithStrangers();
        }
        return new Handshakes(completed, failed);
    }

    /** Captures a baseline, from which blocks above {@code height} count. */
    static GateBaseline capture(GateContext context, long height) {
        Handshakes handshakes = handshakes(context);
        return new GateBaseline(
                context.now(),
                height,
                context.network().missedSlots() + lateSlots(context),
                handshakes.completed(),
                handshakes.failed());
    }

    /** Returns the height at which the last of the checked processes was first seen. */
    static long heightAtLastStart(GateContext context) {
        return context.members().stream().mapToLong(context::seenAt).max().orElse(context.network().height());
    }

    /**
     * Counts the slots that have passed without a block so far. Nodes report them as missed only when those blocks
     * arrive. A baseline includes them now, so that they do not look like new misses later.
     */
    static long lateSlots(GateContext context) {
        Duration interval = context.spec().chain().blockInterval().duration();
        return context.network()
                .headSlot()
                .map(head -> Duration.between(head, context.now()).dividedBy(interval) - 1)
                .filter(late -> late > 0)
                .orElse(0L);
    }
}

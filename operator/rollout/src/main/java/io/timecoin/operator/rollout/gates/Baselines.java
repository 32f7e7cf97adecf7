package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/** Captures the counters from which the gates measure. */
final class Baselines {
    private Baselines() {}

    /** The total handshakes of the checked masternodes since they started. */
    record Handshakes(long completed, long failed) {
        Handshakes since(GateBaseline from) {
            return new Handshakes(completed - from.handshakes(), failed - from.failedHandshakes());
        }

        long ended() {
            return completed + failed;
        }
    }

    static Handshakes handshakes(Trial trial) {
        long completed = 0;
        long failed = 0;
        for (Masternode masternode : trial.members()) {
            NodeStatus.Handshakes counted =
                    trial.network()
                            .answer(masternode)
                            .map(NodeStatus::handshakes)
                            .orElse(NodeStatus.Handshakes.NONE);
            completed += counted.completed();
            failed += counted.failed();
        }
        return new Handshakes(completed, failed);
    }

    /** Captures a baseline, from which blocks above {@code height} count. */
    static GateBaseline take(Trial trial, long height) {
        Handshakes handshakes = handshakes(trial);
        return new GateBaseline(
                trial.now(),
                height,
                trial.network().missedSlots() + lateSlots(trial),
                handshakes.completed(),
                handshakes.failed());
    }

    /** Returns the height of the last block whose slot opened before all checked masternodes had started. */
    static long heightAtLastStart(Trial trial) {
        long height = trial.network().height();
        Duration interval = trial.spec().chain().blockInterval().duration();
        Instant start =
                trial.instances()
                        .map(Instance::startedAt)
                        .max(Comparator.naturalOrder())
                        .orElse(trial.now());
        long blocksSince =
                trial.network()
                        .headSlot()
                        .map(head -> Duration.between(start, head).toMillis())
                        .map(millis -> Math.ceilDiv(millis, interval.toMillis()))
                        .orElse(0L);
        return height - Math.clamp(blocksSince, 0, height);
    }

    /** Counts elapsed slots that have no block yet. They will be counted as missed, but are not new misses. */
    static long lateSlots(Trial trial) {
        Duration interval = trial.spec().chain().blockInterval().duration();
        return trial.network()
                .headSlot()
                .map(head -> Duration.between(head, trial.now()).dividedBy(interval) - 1)
                .filter(late -> late > 0)
                .orElse(0L);
    }
}

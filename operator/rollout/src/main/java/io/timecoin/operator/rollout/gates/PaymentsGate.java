package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Checks that another masternode verified an approval by each checked voter since its start, of a payment or of the
 * probe, which needs no traffic. An image without the probe is checked only while payments are being approved.
 */
final class PaymentsGate implements Gate {

    /** A healthy masternode may skip a payment that is final before its turn, so an old one proves nothing. */
    private static final Duration TRAFFIC_COUNTS_FOR = Duration.ofSeconds(30);

    @Override
    public Verdict judge(Trial trial) {
        return trial.eachSigner((masternode, status) -> judge(trial, masternode, status));
    }

    private static Verdict judge(Trial trial, Masternode masternode, NodeStatus status) {
        if (!status.payments().approves()) {
            return doOthersApprove(trial) && !isExcused(trial.network(), status)
                    ? Verdict.fail(masternode.name() + " " + status.payments().reason())
                    : Verdict.pass();
        }

        Instant start = masternode.instance().map(Instance::startedAt).orElse(trial.now());
        if (trial.network().approvals().hasApprovedSince(status.nodeId(), start)) {
            return Verdict.pass();
        }
        if (status.payments().probes()) {
            return unseen(masternode, "the probe");
        }
        return hasTraffic(trial)
                ? unseen(masternode, "any of the recent payments")
                : Verdict.pass();
    }

    /** If no other node approves, the cause is not the image but a full mempool or a restore from a backup. */
    private static boolean doOthersApprove(Trial trial) {
        Network network = trial.network();
        return network.masternodes(other -> !trial.isNew(other)).stream()
                .flatMap(other -> network.answer(other).stream())
                .anyMatch(status -> status.payments().approves());
    }

    /**
     * A lost store or a full mempool says nothing about the image. This excuses only as many masternodes as the quorum
     * can tolerate losing, so an image that reports it everywhere still fails.
     */
    private static boolean isExcused(Network network, NodeStatus status) {
        long notApproving =
                network.masternodes(network::isCounted).stream()
                        .flatMap(one -> network.answer(one).stream())
                        .filter(answer -> !answer.payments().approves())
                        .count();
        return status.payments().waitsForBlocks() && notApproving <= network.quorum().spare();
    }

    private static boolean hasTraffic(Trial trial) {
        Instant recent = trial.now().minus(TRAFFIC_COUNTS_FOR);
        return trial.baseline()
                .map(from -> Collections.max(List.of(from.at(), recent)))
                .filter(trial.network().approvals()::hasTrafficSince)
                .isPresent();
    }

    private static Verdict unseen(Masternode masternode, String what) {
        return Verdict.fail(
                "no other masternode saw %s approve %s since its start"
                        .formatted(masternode.name(), what));
    }
}

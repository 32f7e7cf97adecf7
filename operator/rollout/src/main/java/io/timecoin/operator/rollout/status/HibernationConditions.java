package io.timecoin.operator.rollout.status;

import io.timecoin.operator.rollout.reconcile.HibernatedNodes;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;

/** Evaluates the conditions of a hibernated network and of individually hibernated masternodes. */
final class HibernationConditions {
    private HibernationConditions() {}

    /** Adds the conditions that replace the health conditions of a running network. */
    static void addForNetwork(ReconcileContext context, Conditions conditions) {
        ConditionReason reason = ConditionReason.HIBERNATED;
        long running =
                context.input().roster().all().stream()
                        .filter(one -> one.instance().isPresent())
                        .count();
        String asked = "the network is hibernated by spec.hibernated";
        conditions.no(
                ConditionType.READY,
                reason,
                running == 0
                        ? asked
                        : asked + "; still to stop: " + MessageText.count(running, "masternode"));
        conditions.unknown(ConditionType.HANDSHAKES_HEALTHY, reason, asked);
        conditions.no(
                ConditionType.BLOCKS_ADVANCING,
                reason,
                "the chain is kept at height " + context.input().chain().status().height());
        conditions.no(ConditionType.PAYMENTS_FINAL, reason, asked);
        conditions.unknown(ConditionType.VERSIONS_MATCH, reason, asked);
    }

    /** Adds the {@code Hibernated} condition, unless {@code spec.hibernate} is empty. */
    static void addForMasternodes(HibernatedNodes hibernated, Conditions conditions) {
        List<String> refused = hibernated.describeRefusals();
        if (!refused.isEmpty()) {
            conditions.no(
                    ConditionType.HIBERNATED,
                    ConditionReason.CANNOT_SLEEP,
                    MessageText.abbreviate(refused));
        } else if (!hibernated.hibernated().isEmpty()) {
            conditions.yes(
                    ConditionType.HIBERNATED,
                    ConditionReason.AS_EXPECTED,
                    "hibernated: " + MessageText.abbreviate(hibernated.hibernated()));
        }
    }
}

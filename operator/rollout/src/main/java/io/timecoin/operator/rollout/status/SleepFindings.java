package io.timecoin.operator.rollout.status;

import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Sleepers;
import io.timecoin.operator.rollout.text.Words;
import java.util.List;

/** Evaluates the conditions of a hibernated network and of individually hibernated masternodes. */
final class SleepFindings {
    private SleepFindings() {}

    /** Adds the conditions that replace the health conditions of a running network. */
    static void ofNetwork(RolloutPass pass, Conditions conditions) {
        ConditionReason reason = ConditionReason.HIBERNATED;
        long running =
                pass.input().roster().all().stream()
                        .filter(one -> one.instance().isPresent())
                        .count();
        String asked = "the network is hibernated by spec.hibernated";
        conditions.no(
                ConditionType.READY,
                reason,
                running == 0
                        ? asked
                        : asked + "; still to stop: " + Words.count(running, "masternode"));
        conditions.unknown(ConditionType.HANDSHAKES_HEALTHY, reason, asked);
        conditions.no(
                ConditionType.BLOCKS_ADVANCING,
                reason,
                "the chain is kept at height " + pass.input().chain().status().height());
        conditions.no(ConditionType.PAYMENTS_FINAL, reason, asked);
        conditions.unknown(ConditionType.VERSIONS_MATCH, reason, asked);
    }

    /** Adds the {@code Hibernated} condition, unless {@code spec.hibernate} is empty. */
    static void ofMasternodes(Sleepers sleepers, Conditions conditions) {
        List<String> refused = sleepers.words();
        if (!refused.isEmpty()) {
            conditions.no(
                    ConditionType.HIBERNATED, ConditionReason.CANNOT_SLEEP, Words.few(refused));
        } else if (!sleepers.asleep().isEmpty()) {
            conditions.yes(
                    ConditionType.HIBERNATED,
                    ConditionReason.AS_EXPECTED,
                    "hibernated: " + Words.few(sleepers.asleep()));
        }
    }
}

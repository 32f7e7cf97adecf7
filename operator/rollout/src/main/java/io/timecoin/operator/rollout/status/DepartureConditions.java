package io.timecoin.operator.rollout.status;

import io.timecoin.operator.rollout.network.Roster;
import io.timecoin.operator.rollout.reconcile.Departures;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.Optional;

/** Evaluates {@code Scaled} under {@code spec.deregistered}, when that is refused or no masternode is leaving. */
final class DepartureConditions {

    private DepartureConditions() {}

    static void addTo(Conditions conditions, ReconcileInput input) {
        ConditionType type = ConditionType.SCALED;
        Roster roster = input.roster();
        Optional<String> refusal = Departures.refusal(input);
        if (refusal.isPresent()) {
            conditions.no(type, ConditionReason.LEAVE_REFUSED, refusal.get());
        } else if (!roster.isKnown()) {
            conditions.no(type, ConditionReason.SCALING, "no node answers");
        } else if (roster.registered().isEmpty() && roster.gone().isEmpty()) {
            conditions.yes(type, ConditionReason.DEREGISTERED, "no masternode is registered");
        } else {
            String left =
                    MessageText.count(
                            roster.registered().size() + roster.gone().size(), "masternode");
            conditions.no(type, ConditionReason.SCALING, left + " to leave after the rollout");
        }
    }
}

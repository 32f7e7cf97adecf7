package io.timecoin.operator.rollout.status;

import static io.timecoin.operator.rollout.status.ConditionResult.no;
import static io.timecoin.operator.rollout.status.ConditionResult.yes;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.operator.rollout.network.Roster;
import io.timecoin.operator.rollout.reconcile.AdmissionPolicy;
import io.timecoin.operator.rollout.reconcile.Departures;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Optional;

/** Evaluates {@code Scaled}. */
record ScalingCondition(ReconcileInput input, Network network) {
    private static final ConditionType TYPE = ConditionType.SCALED;

    ConditionResult evaluate(Optional<ScalingStatus> scaling) {
        List<String> differences = differences();
        Optional<String> seating = SeatConditions.awaited(network);
        if (input.spec().deregistered()
                && (scaling.isEmpty() || Departures.refusal(input).isPresent())) {
            return deregistered();
        }
        if (scaling.isPresent()) {
            return no(TYPE, scalingReason(scaling.get()), Phases.summary(scaling.get()));
        }
        if (differences.isEmpty() && seating.isPresent()) {
            return no(TYPE, ConditionReason.SCALING, seating.get());
        }
        if (differences.isEmpty()) {
            String members = MessageText.count(network.masternodes().size(), "masternode");
            return yes(TYPE, ConditionReason.AS_EXPECTED, members);
        }
        if (refusal().isPresent()) {
            return no(
                    TYPE,
                    ConditionReason.ADMISSION_CLOSED,
                    MessageText.abbreviate(differences) + "; " + refusal().get());
        }
        if (input.confirmationRequest().isPresent()) {
            return no(TYPE, ConditionReason.UNCONFIRMED, input.confirmationRequest().get());
        }
        if (Departures.lacksSuccessor(input)) {
            return no(
                    TYPE,
                    ConditionReason.LEAVE_REFUSED,
                    "%s; a chain needs %d voters, so add or endorse another first"
                            .formatted(MessageText.abbreviate(differences), Departures.MIN_VOTERS));
        }
        return no(TYPE, ConditionReason.SCALING, MessageText.abbreviate(differences));
    }

    /** Evaluates {@code spec.deregistered}, when that is refused or no masternode is leaving. */
    private ConditionResult deregistered() {

        Roster roster = input.roster();
        Optional<String> refusal = Departures.refusal(input);
        if (refusal.isPresent()) {
            return no(TYPE, ConditionReason.LEAVE_REFUSED, refusal.get());
        }
        if (!roster.isKnown()) {
            return no(TYPE, ConditionReason.SCALING, "no node answers");
        }
        if (roster.registered().isEmpty() && roster.gone().isEmpty()) {
            return yes(TYPE, ConditionReason.DEREGISTERED, "no masternode is registered");
        }
        String left =
                MessageText.count(roster.registered().size() + roster.gone().size(), "masternode");
        return no(TYPE, ConditionReason.SCALING, left + " to leave after the rollout");
    }

    private ConditionReason scalingReason(ScalingStatus scaling) {
        boolean lacksCoins =
                input.registrations()
                        .blocker(scaling.masternode())
                        .filter(RegistrationBlocker::lacksCoins)
                        .isPresent();
        return lacksCoins && scaling.step() != ScalingStep.SYNCING
                ? ConditionReason.COLLATERAL_MISSING
                : ConditionReason.SCALING;
    }

    private List<String> differences() {
        return input.spec().masternodes().stream()
                .filter(pool -> size(pool) != pool.replicas())
                .map(pool ->
                        "pool %s has %s, the spec asks for %d"
                                .formatted(
                                        pool.name(),
                                        MessageText.count(size(pool), "masternode"),
                                        pool.replicas()))
                .toList();
    }

    private int size(MasternodePool pool) {
        return network.masternodes(one -> one.pool().equals(pool.name())).size();
    }

    /** Explains why the admission rule prevents a pool from reaching its replica count. */
    private Optional<String> refusal() {
        return input.spec().masternodes().stream()
                .filter(pool -> size(pool) != pool.replicas())
                .flatMap(pool ->
                        AdmissionPolicy.refusal(
                                input.spec().chain(), pool.tier(), size(pool) < pool.replicas())
                                .stream())
                .findFirst();
    }
}

package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.text.RolloutText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Adds the {@code Reconciling} and {@code Stalled} conditions, which kstatus and therefore Flux read. They summarize
 * the other conditions. By kstatus convention each is present only while it is true, and never both. {@code Settled} is
 * always present, and the opposite of {@code Reconciling}, because {@code kubectl wait} cannot wait for either of two
 * conditions.
 */
public final class Kstatus {

    /** Reasons of {@code Degraded} that need not fail a pipeline: the chain continues, or they are transient. */
    private static final Set<ConditionReason> TOLERATED =
            Set.of(
                    ConditionReason.MASTERNODES_DOWN,
                    ConditionReason.MASTERNODES_HALTED,
                    ConditionReason.SIDECAR_NOT_READY,
                    ConditionReason.PREDECESSOR_GOING,
                    ConditionReason.RECONCILE_FAILED);

    /** Reasons for which a rollout or scaling stays unfinished without manual action. */
    private static final Set<ConditionReason> STALLED_REASONS =
            Set.of(
                    ConditionReason.ROLLED_BACK,
                    ConditionReason.FAILED,
                    ConditionReason.PROGRESS_DEADLINE_EXCEEDED,
                    ConditionReason.ADMISSION_CLOSED,
                    ConditionReason.UNCONFIRMED,
                    ConditionReason.LEAVE_REFUSED,
                    ConditionReason.REVISION_MISSING,
                    ConditionReason.INVALID_ADDRESS,
                    ConditionReason.COLLATERAL_MISSING);

    private Kstatus() {}

    /**
     * Returns the status with a new summary condition, which replaces any existing one.
     *
     * @param previous the stored status, which supplies the summary's transition time
     */
    public static TimeNetworkStatus addTo(TimeNetworkStatus status, TimeNetworkStatus previous, Instant now) {
        Optional<Condition> stalled = stalled(status);
        Optional<Condition> cause = stalled.or(() -> reconciling(status));
        ConditionType type = stalled.isPresent() ? ConditionType.STALLED : ConditionType.RECONCILING;
        ConditionStatus isSettled =
                stalled.isPresent() || cause.isEmpty() ? ConditionStatus.TRUE : ConditionStatus.FALSE;
        // A change that waits for the end of a hibernation is no success.
        Optional<Condition> named = cause.or(() -> unfinished(status).findFirst());
        List<Condition> conditions = new ArrayList<>(status.conditions());
        conditions.removeIf(Kstatus::isSummary);
        BiFunction<ConditionType, ConditionStatus, Condition> summary =
                (summaryType, value) ->
                        new ConditionBuilder()
                                .withType(summaryType.text())
                                .withStatus(value.text())
                                .withReason(named.map(Condition::getReason).orElse(ConditionReason.AS_EXPECTED.text()))
                                .withMessage(named.map(Condition::getMessage).orElse("no change is under way"))
                                .withObservedGeneration(status.observedGeneration())
                                .withLastTransitionTime(
                                        ConditionResult.transitionTime(summaryType, value, previous, now))
                                .build();
        conditions.add(summary.apply(ConditionType.SETTLED, isSettled));
        cause.ifPresent(_ -> conditions.add(summary.apply(type, ConditionStatus.TRUE)));
        return status.toBuilder().conditions(conditions).build();
    }

    /**
     * Returns the verdict on a change that has failed and left the masternodes, while its rollback still waits for the
     * blocks of its final gate. Those can take 20 minutes, and cannot change the verdict.
     */
    public static Optional<Condition> earlyVerdict(TimeNetworkStatus status) {
        return Optional.ofNullable(status.rollout())
                .filter(rollout ->
                        RolloutPhase.of(rollout) instanceof RolloutPhase.RollbackFinalGate
                                && RolloutPhase.restartPreflight(rollout).isEmpty())
                .filter(rollout -> rollout.revision().equals(status.failedRevision()))
                .map(rollout ->
                        new ConditionBuilder()
                                .withType(ConditionType.STALLED.text())
                                .withStatus(ConditionStatus.TRUE.text())
                                .withReason(ConditionReason.ROLLED_BACK.text())
                                .withMessage(
                                        RolloutText.failure(rollout)
                                                + "; the masternodes are rolled back, and the final gate still checks them; correct or revert the spec")
                                .build());
    }

    /** Whether the condition only repeats another one. */
    static boolean isSummary(Condition condition) {
        return ConditionType.SETTLED.matches(condition)
                || ConditionType.RECONCILING.matches(condition)
                || ConditionType.STALLED.matches(condition);
    }

    private static Optional<Condition> stalled(TimeNetworkStatus status) {
        return ConditionType.DEGRADED
                .findIn(status)
                .filter(degraded -> isTrue(degraded) && !hasReason(degraded, TOLERATED))
                .or(() -> unfinished(status).filter(one -> hasReason(one, STALLED_REASONS)).findFirst())
                .or(() -> earlyVerdict(status));
    }

    private static Optional<Condition> reconciling(TimeNetworkStatus status) {
        return unfinished(status)
                .findFirst()
                .or(() ->
                        ConditionType.READY
                                .findIn(status)
                                .filter(ready -> !isTrue(ready) || status.phase() == Phase.WAKING))
                .filter(_ -> status.phase() != Phase.HIBERNATED);
    }

    private static Stream<Condition> unfinished(TimeNetworkStatus status) {
        return Stream.of(ConditionType.ROLLOUT_COMPLETE, ConditionType.SCALED)
                .flatMap(type -> type.findIn(status).stream())
                .filter(one -> !isTrue(one));
    }

    private static boolean hasReason(Condition condition, Set<ConditionReason> reasons) {
        return ConditionReason.of(condition).filter(reasons::contains).isPresent();
    }

    private static boolean isTrue(Condition condition) {
        return ConditionStatus.TRUE.matches(condition);
    }
}

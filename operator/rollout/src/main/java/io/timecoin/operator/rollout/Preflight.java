package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Roster;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.text.MessageText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Has the new image check the settings of each changed or restarting pool before the first wave (rollout-reference.md, Preflight). The platform
 * runs the checks that the stored status asks for, and reports their results in its observation.
 */
public final class Preflight {
    /** Enough to pull an image; the check itself takes seconds. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private Preflight() {}

    /** Returns the preflight whose checks the platform must run, on the revision of {@code status.rollout}. */
    public static Optional<PreflightStatus> running(TimeNetworkStatus stored) {
        RolloutStatus rollout = stored.rollout();
        return rollout != null
                        && RolloutPhase.of(rollout)
                                instanceof RolloutPhase.Preflight(PreflightStatus checks)
                ? Optional.of(checks)
                : Optional.empty();
    }

    /** Starts or continues the preflight. Empty once the waves may begin. */
    static Optional<Transition> evaluate(ReconcileContext context) {
        if (context.phase() instanceof RolloutPhase.Preflight(PreflightStatus running)) {
            return evaluateResults(context, running);
        }
        return context.current().preflight() == null ? start(context) : Optional.empty();
    }

    /** Ends a running preflight without a verdict. */
    static void skip(ReconcileContext context, String reason) {
        if (context.phase() instanceof RolloutPhase.Preflight(PreflightStatus running)) {
            end(context, running, PreflightStep.SKIPPED, reason);
            context.emit(
                    EventReason.PREFLIGHT_SKIPPED,
                    "the rollout continues without a preflight: " + reason);
        }
    }

    /** Forgets a running preflight, so that its checks end, and start again when the rollout continues. */
    static void cancel(ReconcileContext context) {
        if (context.phase() instanceof RolloutPhase.Preflight) {
            context.change(next -> next.preflight(null));
        }
    }

    private static Optional<Transition> start(ReconcileContext context) {
        List<String> pools = poolsToCheck(context);
        if (pools.isEmpty()
                || context.input().preflight().isEmpty()
                || context.stable().isEmpty()) {
            return Optional.empty();
        }
        context.change(next ->
                next.preflight(
                        new PreflightStatus(PreflightStep.RUNNING, pools, context.now(), null)));
        return Optional.of(waitFor(context, pools));
    }

    /** A way back has run before. A requested restart has not: it is there to pick up a changed Secret or ConfigMap. */
    private static List<String> poolsToCheck(ReconcileContext context) {
        ReconcileInput input = context.input();
        boolean isRevert = context.isRevert();
        return input.roster().all().stream()
                .filter(one ->
                        one.restart() || !(isRevert || one.hasTemplateOf(input.desired().id())))
                .filter(one -> Roster.isWanted(input.spec(), one))
                .map(Masternode::pool)
                .distinct()
                .toList();
    }

    private static Optional<Transition> evaluateResults(
            ReconcileContext context, PreflightStatus running) {
        Map<String, PreflightResult> results = context.input().preflight().orElse(Map.of());
        List<String> pending = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (String pool : running.pools()) {
            switch (results.get(pool)) {
                case null -> pending.add(pool);
                case PreflightResult.Passed() -> {}
                case PreflightResult.Skipped(String reason) ->
                        skipped.add("pool " + pool + ": " + reason);
                case PreflightResult.Failed(String message) -> {
                    String failure = "pool " + pool + ": " + message;
                    end(context, running, PreflightStep.FAILED, failure);
                    return Optional.of(new Transition.Fail("preflight: " + failure));
                }
            }
        }

        if (!pending.isEmpty() && context.now().isBefore(running.since().plus(TIMEOUT))) {
            return Optional.of(waitFor(context, pending));
        }
        pending.forEach(pool ->
                skipped.add(
                        "pool %s: no result within %s".formatted(pool, MessageText.of(TIMEOUT))));
        if (skipped.isEmpty()) {
            end(context, running, PreflightStep.PASSED, null);
            context.emit(
                    EventReason.PREFLIGHT_PASSED,
                    "%s accepts the settings of %s"
                            .formatted(
                                    context.current().image(),
                                    MessageText.abbreviate(running.pools())));
        } else {
            skip(context, skipped.getFirst());
        }
        return Optional.empty();
    }

    private static Transition waitFor(ReconcileContext context, List<String> pools) {
        return context.waitFor("the check of the settings of " + MessageText.abbreviate(pools));
    }

    private static void end(
            ReconcileContext context,
            PreflightStatus running,
            PreflightStep step,
            @Nullable String message) {
        context.change(next ->
                next.preflight(
                        new PreflightStatus(step, running.pools(), running.since(), message)));
    }
}

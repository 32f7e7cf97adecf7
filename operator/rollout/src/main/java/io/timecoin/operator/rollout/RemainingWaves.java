package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.plan.WaveLimits;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the remaining waves, assuming that each succeeds; none if no masternode needs replacing.
 *
 * @param strategy the strategy that the waves follow
 */
record RemainingWaves(RolloutStrategy strategy, List<List<String>> waves) {
    /**
     * Predicts the waves of the next reconciles.
     *
     * @param resumes whether the network is stopped, and first starts unchanged
     */
    static RemainingWaves of(ReconcileContext context, boolean resumes) {
        String desired = context.input().desired().id();
        boolean goesOn =
                context.active().filter(known -> known.revision().equals(desired)).isPresent();
        if (goesOn) {
            return new RemainingWaves(
                    context.limits().strategy(),
                    remaining(
                            context.current().upgrading(),
                            plan(context, context.target().id(), context.limits(), resumes)));
        }
        RolloutStrategy strategy =
                resumes
                        ? context.input().spec().rollout().strategy()
                        : RolloutStart.strategy(context);
        if (context.active().isEmpty() && !context.isRolloutDue()) {
            return new RemainingWaves(strategy, List.of());
        }
        WaveLimits limits = WaveLimits.of(context.input().spec().rollout(), strategy);
        return new RemainingWaves(
                strategy, remaining(List.of(), plan(context, desired, limits, resumes)));
    }

    private static List<List<String>> plan(
            ReconcileContext context, String target, WaveLimits limits, boolean resumes) {
        return resumes
                ? Planner.planOnceLive(context.network(), target, limits)
                : Planner.plan(context.network(), target, limits);
    }

    /** Returns the current wave, followed by the planned ones. */
    private static List<List<String>> remaining(List<String> named, List<List<String>> planned) {
        List<List<String>> waves = new ArrayList<>(List.of(named));
        planned.stream()
                .map(wave -> wave.stream().filter(name -> !named.contains(name)).toList())
                .forEach(waves::add);
        waves.removeIf(List::isEmpty);
        return waves;
    }
}

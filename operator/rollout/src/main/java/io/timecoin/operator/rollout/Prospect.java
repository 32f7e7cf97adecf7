package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.plan.WaveLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the remaining waves, assuming that each succeeds; none if no masternode needs replacing.
 *
 * @param strategy the strategy that the waves follow
 */
record Prospect(RolloutStrategy strategy, List<List<String>> waves) {
    /**
     * Predicts the waves of the next reconciles.
     *
     * @param resumes whether the network is stopped, and first starts unchanged
     */
    static Prospect of(RolloutPass pass, boolean resumes) {
        String desired = pass.input().desired().id();
        boolean goesOn =
                pass.active().filter(known -> known.revision().equals(desired)).isPresent();
        if (goesOn) {
            return new Prospect(
                    pass.limits().strategy(),
                    remaining(
                            pass.current().upgrading(),
                            plan(pass, pass.target().id(), pass.limits(), resumes)));
        }
        RolloutStrategy strategy =
                resumes ? pass.input().spec().rollout().strategy() : RolloutStart.strategy(pass);
        if (pass.active().isEmpty() && !pass.isRolloutDue()) {
            return new Prospect(strategy, List.of());
        }
        WaveLimits limits = WaveLimits.of(pass.input().spec().rollout(), strategy);
        return new Prospect(strategy, remaining(List.of(), plan(pass, desired, limits, resumes)));
    }

    private static List<List<String>> plan(
            RolloutPass pass, String target, WaveLimits limits, boolean resumes) {
        return resumes
                ? Planner.planOnceLive(pass.network(), target, limits)
                : Planner.plan(pass.network(), target, limits);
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

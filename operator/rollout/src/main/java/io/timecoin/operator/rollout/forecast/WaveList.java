package io.timecoin.operator.rollout.forecast;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.PlannedWave;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.reconcile.PartialDecision;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Scopes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The waves of a rollout or rollback, as the operator publishes them and as a client reads them.
 *
 * @param isPending whether the waves are those of a change that has not begun, because it is paused or waits for its
 *     window
 * @param waves in their order; none if no rollout is in progress or pending
 */
public record WaveList(boolean isPending, List<Entry> waves) {
    public WaveList {
        waves = List.copyOf(waves);
    }

    /** How far a wave is. The canaries of a hold are still the current wave. */
    public enum State {
        PASSED,
        CURRENT,
        TO_COME
    }

    /**
     * One wave.
     *
     * @param number from 1
     * @param masternodes none if it passed under an operator that did not publish waves
     */
    public record Entry(int number, State state, List<String> masternodes) {
        public Entry {
            masternodes = List.copyOf(masternodes);
        }
    }

    /** Lists the waves of a network from its spec and its status. */
    public static WaveList of(TimeNetwork network) {
        TimeNetworkStatus status =
                Objects.requireNonNullElseGet(network.getStatus(), () -> TimeNetworkStatus.builder().build());
        String desired = Revision.of(network.getSpec()).id();
        return Optional.ofNullable(status.rollout())
                .filter(RolloutPhase::isActive)
                .filter(rollout -> rollout.revision().equals(desired) || status.plan().isEmpty())
                .map(rollout ->
                        new WaveList(
                                false,
                                rollout.waveList().stream()
                                        .map(wave -> new Entry(wave.wave(), stateOf(wave, rollout), wave.masternodes()))
                                        .toList()))
                .orElseGet(() ->
                        new WaveList(
                                !status.plan().isEmpty(),
                                status.plan().stream()
                                        .map(wave -> new Entry(wave.wave(), State.TO_COME, wave.masternodes()))
                                        .toList()));
    }

    private static State stateOf(PlannedWave wave, RolloutStatus rollout) {
        if (wave.wave() > rollout.wave()) {
            return State.TO_COME;
        }
        return wave.wave() == rollout.wave() && !rollout.upgrading().isEmpty() ? State.CURRENT : State.PASSED;
    }

    /** Records the waves of the rollout in progress in its status. */
    public static PartialDecision publish(ReconcileContext context) {
        return context.active()
                .map(rollout -> PartialDecision.of(context, state -> state.listWaves(list(context, rollout))))
                .orElse(PartialDecision.of(context));
    }

    private static List<PlannedWave> list(ReconcileContext context, RolloutStatus rollout) {
        List<String> current = rollout.wave() == 0 ? List.of() : rollout.upgrading();
        // During a hold, the status names the canaries of all waves as the current ones.
        boolean isListed =
                rollout.waveList().stream()
                        .anyMatch(wave ->
                                wave.wave() == rollout.wave()
                                        && (wave.masternodes().equals(current)
                                                || Promotions.hold(rollout).isPresent()));
        if (isListed && !current.isEmpty()) {
            // A plan would change with each voter of the wave that goes down or returns.
            return rollout.waveList();
        }
        List<List<String>> toCome =
                Planner.plan(context.network(), Scopes.current(context), context.limits()).stream()
                        .map(wave -> without(wave, current))
                        .filter(wave -> !wave.isEmpty())
                        .toList();
        // A wave may have left some of its masternodes to a later one.
        List<String> later = Stream.concat(current.stream(), toCome.stream().flatMap(List::stream)).toList();
        List<PlannedWave> waves = new ArrayList<>();
        for (int number = 1; number <= rollout.wave(); number++) {
            List<String> listed =
                    number <= rollout.waveList().size() ? rollout.waveList().get(number - 1).masternodes() : List.of();
            waves.add(
                    new PlannedWave(
                            number, number == rollout.wave() && !current.isEmpty() ? current : without(listed, later)));
        }
        toCome.forEach(names -> waves.add(new PlannedWave(waves.size() + 1, names)));
        return waves;
    }

    private static List<String> without(List<String> names, List<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }
}

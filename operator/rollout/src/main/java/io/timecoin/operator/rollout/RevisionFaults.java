package io.timecoin.operator.rollout;

import io.timecoin.operator.rollout.network.Builds;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.plan.RolloutScope;
import io.timecoin.operator.rollout.reconcile.JoinerRevisions;
import io.timecoin.operator.rollout.reconcile.Obstacle;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Scopes;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.text.MessageText;
import java.time.Duration;
import java.util.Optional;

/** Finds the faults of a revision that the gates of one wave cannot see, and that no waiting resolves. */
final class RevisionFaults {
    private RevisionFaults() {}

    /** Returns the failure of the rollout in progress, if it has such a fault. */
    static Optional<Transition> find(ReconcileContext context) {
        return context.isRollback()
                ? Optional.empty()
                : mixedBuilds(context)
                        .map(Obstacle::of)
                        .or(() -> failedReplacement(context))
                        .map(Transition.Fail::new);
    }

    /** A rollout that starts a network or has to save it is better than none, so there {@code VersionsMatch} only warns. */
    private static Optional<String> mixedBuilds(ReconcileContext context) {
        if (context.stable().isEmpty() || context.current().onHaltedChain()) {
            return Optional.empty();
        }
        RolloutScope scope = Scopes.current(context);
        return Builds.mismatch(
                        context.network(),
                        context.network()
                                .masternodes(
                                        one -> one.runs(scope.target()) && scope.runsChange(one)))
                .filter(_ -> !context.isRevert())
                .map(builds ->
                        "version: %s is not one build: %s; pin the image by its digest"
                                .formatted(context.current().image(), builds));
    }

    /** A joining masternode is in no wave, and its sync has no deadline; but it must start and connect. */
    private static Optional<Obstacle> failedReplacement(ReconcileContext context) {
        Duration deadline = context.input().spec().rollout().progressDeadline().duration();
        return JoinerRevisions.onChange(context).stream()
                .filter(one -> one.runs(context.target().id()))
                .flatMap(one ->
                        crashLoop(one)
                                .or(() -> isolation(one, deadline))
                                .map(message -> Obstacle.of(message, one.name()))
                                .stream())
                .findFirst();
    }

    private static Optional<String> crashLoop(Masternode joiner) {
        return joiner.isInCrashLoop()
                        && joiner.container() instanceof ContainerState.Waiting waiting
                ? Optional.of(
                        "version: %s is in a crash loop%s"
                                .formatted(joiner.name(), waiting.detail()))
                : Optional.empty();
    }

    private static Optional<String> isolation(Masternode joiner, Duration deadline) {
        return joiner.status()
                .filter(status ->
                        status.handshakes().completed() == 0
                                && status.uptime().compareTo(deadline) > 0)
                .map(_ ->
                        "handshakes: %s has completed none in %s"
                                .formatted(joiner.name(), MessageText.of(deadline)));
    }
}

package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.RollbackDecision;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.KnownRules;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.command.watch.ResultPrinter;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Rollbacks;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Starts, promotes, aborts or follows a rollout, waits for its end, and reports the result. Each method returns and
 * throws as {@link NetworkWait#await} does.
 */
record RolloutControl(CliContext context, NetworkClient network, WaitLimit limit) {
    /** Sets {@code spec.image}. */
    Outcome changeImage(String image) throws IOException, InterruptedException {
        TimeNetworkStatus before = network.status();
        Optional<String> refusal = KnownRules.refusal(before, image);
        if (refusal.isPresent()) {
            throw CommandException.failed(refusal.get());
        }
        Set<String> earlierEvents = Set.copyOf(network.events());
        noteRequest();
        network.change(known -> new ManifestLoader().withImage(known, image));
        context.terminal().printErr(StatusLines.atHeight(before, image + " requested"));
        return new NetworkWait(context, network, WaitCondition.image(image), earlierEvents)
                .await(limit, () -> printResult(before));
    }

    /** Continues the rollout that is held at its canaries. */
    Outcome promote() throws IOException, InterruptedException {
        TimeNetworkStatus before = network.status();
        RolloutStatus rollout =
                new HealthSummary(before)
                        .heldRollout()
                        .orElseThrow(() -> CommandException.notFound(Promotions.NOTHING_HELD));
        Set<String> earlierEvents = Set.copyOf(network.events());
        noteRequest();
        network.annotate(Promotions.ANNOTATION, Promotions.valueFor(rollout));
        return new NetworkWait(context, network, WaitCondition.image(rollout.image()), earlierEvents)
                .await(limit, () -> printResult(before));
    }

    /** Returns to the stable revision, or with no change pending to the previous image. */
    Outcome rollBack() throws IOException, InterruptedException {
        TimeNetworkStatus before = network.status();
        String from = network.desired().getSpec().image();
        RollbackDecision.Accepted rollback = Rollbacks.decide(network, before);
        Set<String> earlierEvents = Set.copyOf(network.events());
        noteRequest();
        if (rollback.abort().isPresent()) {
            network.annotate(AbortAnnotation.ANNOTATION, rollback.abort().get());
        }
        if (rollback.spec() == RollbackDecision.SpecEffect.SET_IMAGE) {
            network.change(known -> rolledBack(known, from, rollback.image()));
        }
        context.terminal().printErr(StatusLines.atHeight(before, "requested to " + rollback.describe()));
        WaitCondition condition =
                rollback.abort().isPresent() ? WaitCondition.abort(before) : WaitCondition.image(rollback.image());
        Outcome outcome =
                new NetworkWait(context, network, condition, earlierEvents).await(limit, () -> printResult(before));
        if (rollback.spec() == RollbackDecision.SpecEffect.KEEPS_CHANGE) {
            context.terminal()
                    .printErr(
                            "the spec still holds the change: revert or correct it in the manifest, and"
                                    + " apply that. Otherwise the next rollout includes it");
        }
        return outcome;
    }

    /** Waits for a change that another client made. */
    Outcome follow(WaitCondition condition) throws InterruptedException {
        try {
            return new NetworkWait(context, network, condition, Set.copyOf(network.events()))
                    .await(limit, () -> network.report().print(context.terminal()));
        } catch (CommandException failure) {
            // A network that is down has not failed a rollout.
            throw network.unmanagedReason().map(CommandException::notFound).orElse(failure);
        }
    }

    /** Refuses to replace an image that the decision to roll back has not seen. */
    private static TimeNetwork rolledBack(TimeNetwork known, String from, String to) {
        String image = known.getSpec().image();
        if (!image.equals(from) && !image.equals(to)) {
            throw new CommandException(
                    ExitCode.SUPERSEDED, "another change superseded this one: spec.image is now " + image);
        }
        return new ManifestLoader().withImage(known, to);
    }

    /** Call this before the first write. */
    private void noteRequest() {
        context.terminal()
                .onInterrupt(
                        "the request may be stored, and then continues in the background: timenet status --watch shows it");
    }

    private void printResult(TimeNetworkStatus before) {
        TimeNetworkStatus now = network.status();
        long from = new HealthSummary(before).height();
        long to = new HealthSummary(now).height();
        long missed = now.history().isEmpty() ? 0 : now.history().getFirst().missedSlots();
        new ResultPrinter(context.terminal(), network)
                .rolledOut(
                        "all masternodes run %s; heights %d to %d, missed slots in this rollout: %d"
                                .formatted(now.image(), from, to, missed));
    }
}

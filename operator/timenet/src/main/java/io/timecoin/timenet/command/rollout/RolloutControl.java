package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.KnownRules;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.NetworkClient;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** Starts or promotes a rollout, waits for its end, and reports the result. */
record RolloutControl(CliContext context, NetworkClient network, WaitLimit limit) {
    /** Applies a spec that has another image. */
    void changeImage(TimeNetwork wanted) throws IOException, InterruptedException {
        TimeNetworkStatus before = network.status();
        String image = wanted.getSpec().image();
        Optional<String> refusal = KnownRules.refusal(before, image);
        if (refusal.isPresent()) {
            throw CommandException.failed(refusal.get());
        }
        Set<String> earlierEvents = Set.copyOf(network.events());
        network.change(wanted);
        context.terminal().printErr(StatusLines.atHeight(before, image + " requested"));
        new NetworkWait(context, network, WaitCondition.image(image), earlierEvents)
                .await(limit, () -> printResult(before));
    }

    /** Continues the rollout that is held at its canaries. */
    void promote() throws IOException, InterruptedException {
        TimeNetworkStatus before = network.status();
        RolloutStatus rollout =
                new HealthSummary(before)
                        .heldRollout()
                        .orElseThrow(() -> CommandException.notFound(Promotions.NOTHING_HELD));
        Set<String> earlierEvents = Set.copyOf(network.events());
        network.annotate(Promotions.ANNOTATION, Promotions.valueFor(rollout));
        new NetworkWait(context, network, WaitCondition.image(rollout.image()), earlierEvents)
                .await(limit, () -> printResult(before));
    }

    private void printResult(TimeNetworkStatus before) {
        TimeNetworkStatus now = network.status();
        long from = new HealthSummary(before).height();
        long to = new HealthSummary(now).height();
        long missed = now.history().isEmpty() ? 0 : now.history().getFirst().missedSlots();
        context.terminal()
                .print(
                        "all masternodes run %s; heights %d to %d, missed slots: %d"
                                .formatted(now.image(), from, to, missed));
        network.report().lines().forEach(context.terminal()::print);
    }
}

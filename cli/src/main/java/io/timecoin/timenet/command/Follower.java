package io.timecoin.timenet.command;

import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.timenet.output.FirstStart;
import io.timecoin.timenet.output.Progress;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.place.PlacedNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Polls a network until a wait condition is met, and prints its progress and events. */
final class Follower {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

    /** How long to wait for a rollout's final event, which the operator may have failed to write. */
    private static final Duration LAST_EVENT = Duration.ofSeconds(10);

    private final Machine machine;
    private final PlacedNetwork network;
    private final Goal goal;
    private final Instant since;
    private final Progress progress;
    private final Set<String> eventsShown;

    /** Whether a wave event has been printed, but not yet the end of its rollout. */
    private boolean endIsUntold;

    private boolean usableIsTold;

    /**
     * Creates a watcher whose timeout starts now.
     *
     * @param told earlier events, which are not printed
     */
    Follower(Machine machine, PlacedNetwork network, Goal goal, Set<String> told) {
        this.machine = machine;
        this.network = network;
        this.goal = goal;
        this.since = machine.clock().instant();
        this.progress = new Progress(machine.terminal());
        this.eventsShown = new HashSet<>(told);
    }

    /**
     * Waits for the outcome. Interrupting the command does not cancel the change.
     *
     * @param farewell the message to print if the command is interrupted
     */
    Outcome follow(WaitLimit limit, String farewell) throws InterruptedException {
        Thread interrupted = new Thread(() -> progress.keep(farewell));
        Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            return followWithin(limit);
        } finally {
            Runtime.getRuntime().removeShutdownHook(interrupted);
            progress.clear();
        }
    }

    private Outcome followWithin(WaitLimit limit) throws InterruptedException {
        Instant end = since.plus(limit.time());
        while (true) {
            TimeNetwork desired = network.desired();
            TimeNetworkStatus status = network.status();
            showEvents(status);
            boolean current = network.lookedAtSince(since);
            Optional<Outcome> outcome =
                    goal.superseded(desired)
                            .or(() ->
                                    current
                                            ? goal.reached(desired, status, network.whole())
                                            : Optional.empty());
            if (outcome.isPresent()) {
                showLastEvents(status);
                return outcome.get();
            }
            end = limit.end(end, status);
            if (machine.clock().instant().isAfter(end)) {
                return new Outcome.TimedOut(
                        Duration.between(since, end), StatusLines.waitingFor(status));
            }
            Optional<String> abandoned = network.abandoned();
            if (abandoned.isPresent()) {
                return new Outcome.Failed(abandoned.get());
            }
            if (current) {
                showUsable(desired, status);
                progress.show(
                        StatusLines.progress(network.started(), network.masternodes(), status));
            }
            // Poll large networks less often: their status takes more CPU to parse.
            Thread.sleep(LOOK_AGAIN.multipliedBy(1 + status.members().size() / 10));
        }
    }

    private void showUsable(TimeNetwork desired, TimeNetworkStatus status) {
        if (!usableIsTold) {
            Optional<String> line =
                    FirstStart.usable(desired.getSpec(), status, machine.clock().instant());
            line.ifPresent(progress::keep);
            usableIsTold = line.isPresent();
        }
    }

    /** The operator writes the final status first, and emits the event shortly afterwards. */
    private void showLastEvents(TimeNetworkStatus status) throws InterruptedException {
        boolean hasEnded = status.rollout() != null && status.rollout().completedAt() != null;
        Instant end = machine.clock().instant().plus(LAST_EVENT);
        do {
            Thread.sleep(LOOK_AGAIN);
            showEvents(status);
        } while (hasEnded && endIsUntold && machine.clock().instant().isBefore(end));
    }

    private void showEvents(TimeNetworkStatus status) {
        for (String event : network.events()) {
            if (eventsShown.add(event)) {
                progress.keep(StatusLines.event(event, status));
                if (tells(event, EventReason.WAVE_STARTED, EventReason.WAVE_PASSED)) {
                    endIsUntold = true;
                } else if (tells(
                        event,
                        EventReason.ROLLOUT_COMPLETE,
                        EventReason.ROLLED_BACK,
                        EventReason.ROLLOUT_FAILED,
                        EventReason.ROLLOUT_PAUSED)) {
                    endIsUntold = false;
                }
            }
        }
    }

    private static boolean tells(String event, EventReason... reasons) {
        return Stream.of(reasons).anyMatch(reason -> event.contains(" " + reason.text() + ": "));
    }
}

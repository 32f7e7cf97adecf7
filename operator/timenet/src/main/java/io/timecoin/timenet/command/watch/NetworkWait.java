package io.timecoin.timenet.command.watch;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.timenet.output.CatchUpNotices;
import io.timecoin.timenet.output.FirstStartNotice;
import io.timecoin.timenet.output.Progress;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.NetworkClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Waits for a network to reach the requested state, and prints its progress and events meanwhile. */
public final class NetworkWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Often enough for a progress line that counts seconds. */
    private static final Duration LONG_WAIT_POLL_INTERVAL = Duration.ofSeconds(1);

    /** The time already waited is divided by this, so that a pause adds about 3 % to a wait. */
    private static final int POLLS_PER_WAIT = 30;

    /** How long to wait for a rollout's final event, which the operator may have failed to write. */
    private static final Duration FINAL_EVENT_TIMEOUT = Duration.ofSeconds(10);

    /** On Kubernetes, asking whether the status is stale takes up to three more requests. */
    private static final Duration STALE_CHECK_INTERVAL = Duration.ofSeconds(3);

    private final CliContext context;
    private final NetworkClient network;
    private final WaitCondition condition;
    private final Instant since;
    private final Progress progress;
    private final Set<String> eventsShown;
    private final IncidentTimer incidents = new IncidentTimer();
    private final CatchUpNotices catchUp = new CatchUpNotices();

    /** Whether a wave event has been printed, but not yet the end of its rollout. */
    private boolean finalEventPending;

    private boolean usableNoticeShown;
    private boolean diskWarningShown;

    /** Why the status is not updated, as of the last check. */
    private Optional<String> stale = Optional.empty();

    private Instant staleCheckedAt;

    /**
     * Creates a wait whose timeout starts now.
     *
     * @param earlierEvents events from before the change, which are not printed
     */
    public NetworkWait(CliContext context, NetworkClient network, WaitCondition condition, Set<String> earlierEvents) {
        this.context = context;
        this.network = network;
        this.condition = condition;
        this.since = context.clock().instant();
        this.staleCheckedAt = since;
        this.progress = new Progress(context.terminal());
        this.eventsShown = new HashSet<>(earlierEvents);
    }

    /** Returns the context for a command's wait. With JSON output, all that the wait prints goes to standard error. */
    public static CliContext progressContext(CliContext context, Format format) {
        return switch (format) {
            case TEXT -> context;
            case JSON -> context.with(context.terminal().onlyErr());
        };
    }

    /**
     * Waits for the outcome. Interrupting the command does not cancel the change.
     *
     * @param onSuccess prints the result once the state is reached
     * @return {@link Outcome.Done} or {@link Outcome.Held}
     * @throws CommandException if the change fails, is superseded or times out, or if the network is deleted
     */
    public Outcome await(WaitLimit limit, Runnable onSuccess) throws InterruptedException {
        return await(limit, onSuccess, "");
    }

    /** Waits for a change that is only one step of a command. The sequel says what remains if the wait ends early. */
    public void awaitStep(WaitLimit limit, String sequel) throws InterruptedException {
        await(limit, () -> {}, "; " + sequel);
    }

    private Outcome await(WaitLimit limit, Runnable onSuccess, String sequel) throws InterruptedException {
        String notice = backgroundNotice(network.arguments(), network.desired(), network.status()) + sequel;
        context.terminal().onInterrupt(notice);
        Outcome outcome;
        try {
            outcome = pollUntilDone(limit, notice);
        } finally {
            progress.clear();
        }
        switch (outcome) {
            case Outcome.Done _ -> onSuccess.run();
            case Outcome.Held held -> new ResultPrinter(context.terminal(), network).held(held.reason());
            case Outcome.Failed failed -> throw CommandException.failed(failed.reason());
            case Outcome.Superseded other ->
                    throw new CommandException(
                            ExitCode.SUPERSEDED,
                            "another change superseded this one: the image of %s is now %s; timenet status --watch%s shows it"
                                    .formatted(network.name(), other.image(), network.arguments()));
        }
        return outcome;
    }

    /**
     * Returns the notice that the change continues in the background, with the commands to watch or stop it.
     *
     * @param arguments the options that select this network in other commands
     */
    static String backgroundNotice(String arguments, TimeNetwork desired, TimeNetworkStatus status) {
        String revision = Revision.of(desired.getSpec()).id();
        String back =
                Optional.ofNullable(status.stable())
                        .filter(stable -> !stable.revision().equals(revision))
                        .filter(_ -> !isAborted(desired, status))
                        .map(stable ->
                                ", timenet pause%s pauses it, timenet rollback%s goes back to %s"
                                        .formatted(arguments, arguments, describe(stable, desired)))
                        .orElse("");
        return "it continues in the background: timenet status --watch%s shows it%s, timenet down%s ends the network"
                .formatted(arguments, back, arguments);
    }

    private static String describe(StableRevision stable, TimeNetwork desired) {
        return stable.image().equals(desired.getSpec().image()) ? "the stable revision" : stable.image();
    }

    /** Whether the spec's revision was aborted, or is about to be. */
    private static boolean isAborted(TimeNetwork desired, TimeNetworkStatus status) {
        RolloutStatus rollout = status.rollout();
        return rollout != null
                && rollout.revision().equals(Revision.of(desired.getSpec()).id())
                && (rollout.abortedAt() != null
                        || AbortAnnotation.isPending(rollout, desired.getMetadata().getAnnotations()));
    }

    private Outcome pollUntilDone(WaitLimit limit, String notice) throws InterruptedException {
        Instant end = since.plus(limit.time());
        while (true) {
            // Asked first, or a status from before the command could pass as current.
            boolean current = network.isObservedSince(since);
            TimeNetwork desired = network.desired();
            TimeNetworkStatus status = network.status();
            showEvents(status);
            if (desired.isMarkedForDeletion()) {
                throw CommandException.notFound("network %s is being deleted".formatted(network.name()));
            }
            if (context.clock().instant().isAfter(staleCheckedAt.plus(STALE_CHECK_INTERVAL))) {
                checkStale();
            }
            current &= stale.isEmpty();
            if (current) {
                catchUp.poll(status, context.clock().instant()).ifPresent(progress::printLine);
            }
            Optional<Outcome> outcome = condition.superseded(desired);
            if (outcome.isEmpty() && current) {
                outcome =
                        incidents
                                .poll(desired, status, context.clock().instant())
                                .or(() -> condition.reached(desired, status, network.stoppedNodes().isEmpty()))
                                .filter(_ -> !checkStale());
            }
            end = limit.extendDeadline(end, status);
            boolean isLate = context.clock().instant().isAfter(end);
            boolean goesBadly =
                    outcome.map(Outcome.Failed.class::isInstance)
                            .orElseGet(() -> isLate || ConditionType.DEGRADED.isTrueIn(status));
            if (current && stale.isEmpty() && goesBadly) {
                showDiskWarning(status);
            }
            if (outcome.isPresent()) {
                showLastEvents(status);
                return outcome.get();
            }
            if (isLate) {
                long seconds = Duration.between(since, end).toSeconds();
                throw new CommandException(
                        ExitCode.TIMED_OUT,
                        "not done after %d s; %s. Waiting for %s"
                                .formatted(seconds, notice, waitingFor(desired, status, current)));
            }
            Optional<String> unmanaged = network.unmanagedReason();
            if (unmanaged.isPresent()) {
                return new Outcome.Failed(unmanaged.get());
            }
            if (current && stale.isEmpty() && !isOfEarlierSpec(desired, status)) {
                showUsable(desired, status);
                progress.show(
                        StatusLines.progress(
                                network.started(),
                                network.masternodes(),
                                status,
                                desired.getSpec().chain(),
                                context.clock().instant()));
            }
            Thread.sleep(pollInterval(Duration.between(since, context.clock().instant()), status.members().size()));
        }
    }

    /** Returns whether the status is stale, and says why once. */
    private boolean checkStale() {
        Optional<String> reason = network.staleReason();
        if (stale.isEmpty()) {
            reason.ifPresent(progress::printLine);
        }
        stale = reason;
        staleCheckedAt = context.clock().instant();
        return reason.isPresent();
    }

    /** Quotes the status only if it describes this spec, and the present. */
    private String waitingFor(TimeNetwork desired, TimeNetworkStatus status, boolean isCurrent) {
        if (isCurrent
                && status.observedGeneration() != null
                && !isOfEarlierSpec(desired, status)
                && network.staleReason().isEmpty()) {
            return StatusLines.waitingFor(status);
        }
        return "a new status: " + network.whyUnobserved();
    }

    private static boolean isOfEarlierSpec(TimeNetwork desired, TimeNetworkStatus status) {
        return status.observedGeneration() != null
                && !status.observedGeneration().equals(desired.getMetadata().getGeneration());
    }

    /**
     * Returns the pause before the next poll, which on Kubernetes is five requests. It grows with the time already
     * waited, so that it adds little to any wait, and with the network, whose status takes more CPU to parse.
     */
    static Duration pollInterval(Duration waited, int masternodes) {
        Duration ofLongWait = Collections.min(List.of(waited.dividedBy(POLLS_PER_WAIT), LONG_WAIT_POLL_INTERVAL));
        return Collections.max(List.of(POLL_INTERVAL.multipliedBy(1 + masternodes / 10), ofLongWait));
    }

    /** A node that a full disk has ended cannot say so, and the status then names only its absence. */
    private void showDiskWarning(TimeNetworkStatus status) {
        if (!diskWarningShown) {
            Optional<String> line = StatusLines.diskWarning(status);
            line.ifPresent(progress::printLine);
            diskWarningShown = line.isPresent();
        }
    }

    private void showUsable(TimeNetwork desired, TimeNetworkStatus status) {
        if (!usableNoticeShown) {
            Optional<String> line = FirstStartNotice.usable(desired.getSpec(), status, context.clock().instant());
            line.ifPresent(progress::printLine);
            usableNoticeShown = line.isPresent();
        }
    }

    /** The operator writes the final status first, and emits the event shortly afterwards. */
    private void showLastEvents(TimeNetworkStatus status) throws InterruptedException {
        boolean hasEnded = status.rollout() != null && status.rollout().completedAt() != null;
        Instant end = context.clock().instant().plus(FINAL_EVENT_TIMEOUT);
        do {
            Thread.sleep(POLL_INTERVAL);
            showEvents(status);
        } while (hasEnded && finalEventPending && context.clock().instant().isBefore(end));
    }

    private void showEvents(TimeNetworkStatus status) {
        for (String event : network.events()) {
            if (eventsShown.add(event)) {
                progress.printLine(StatusLines.event(event, status));
                if (hasReason(event, EventReason.WAVE_STARTED, EventReason.WAVE_PASSED)) {
                    finalEventPending = true;
                } else if (hasReason(
                        event,
                        EventReason.ROLLOUT_COMPLETE,
                        EventReason.ROLLED_BACK,
                        EventReason.ROLLOUT_FAILED,
                        EventReason.ROLLOUT_PAUSED)) {
                    finalEventPending = false;
                }
            }
        }
    }

    private static boolean hasReason(String event, EventReason... reasons) {
        return Stream.of(reasons).anyMatch(reason -> event.contains(" " + reason.text() + ": "));
    }
}

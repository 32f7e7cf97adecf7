package io.timecoin.timenet.command;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Terminal;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.SharedChain;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.output.Progress;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;

/**
 * Deregisters a network's masternodes from a shared chain before their data is deleted. It sets {@code
 * spec.deregistered} and watches the {@code Scaled} condition; the supervisor or operator makes every decision.
 */
record Deregistration(NetworkClient network, Terminal terminal, InstantSource clock) {

    private static final Duration POLL = Duration.ofMillis(200);

    private static final String CONTINUES =
            "deregistration continues: repeat this command, cancel with timenet up FILE, or pass --force";

    /**
     * Waits until no other owner depends on this network's masternodes.
     *
     * @throws CommandException if deregistration is refused or times out
     */
    void run(WaitLimit limit) throws IOException, InterruptedException {
        Progress progress = new Progress(terminal);
        try {
            // Reading the status wakes an idle supervisor, which may take seconds.
            if (terminal.canRedraw()) {
                progress.show("checking whether other owners depend on " + network.name());
            }
            TimeNetwork before = network.desired();
            if (isNeeded(before, network.status())) {
                begin(progress);
                await(progress, limit, before.getSpec().deregistered());
            }
        } finally {
            progress.clear();
        }
    }

    private void begin(Progress progress) throws IOException {
        requireManaged();
        network.staleReason().ifPresent(progress::printLine);
        terminal.onInterrupt("nothing was removed, and " + CONTINUES);
        if (!setDeregistered(true).getSpec().deregistered()) {
            throw refusal("the cluster's operator does not know spec.deregistered; upgrade it");
        }
        progress.printLine(network.name() + " shares its chain: deregistering its masternodes first");
    }

    /** A pending registration counts too: it takes effect even if its node has been deleted. */
    private static boolean isNeeded(TimeNetwork desired, TimeNetworkStatus status) {
        SharedChain chain = new SharedChain(desired.getSpec(), Optional.ofNullable(status.chain()));
        boolean isChanging =
                step(status).filter(step -> step != ScalingStep.SYNCING).isPresent()
                        && ConditionType.SCALED
                                .findIn(status)
                                .filter(ConditionReason.COLLATERAL_MISSING::matches)
                                .isEmpty();
        return chain.isShared() && (chain.hasRegistered() || isChanging);
    }

    private void await(Progress progress, WaitLimit limit, boolean wasSet) throws IOException, InterruptedException {
        Instant start = clock.instant();
        Instant deadline = start.plus(limit.time());
        boolean hasBegun = wasSet;
        while (true) {
            TimeNetwork desired = network.desired();
            TimeNetworkStatus status = network.status();
            Optional<Condition> scaled = ConditionType.SCALED.findIn(status).filter(_ -> isCurrent(status, desired));
            if (scaled.filter(ConditionReason.DEREGISTERED::matches).isPresent()) {
                return;
            }
            if (!desired.getSpec().deregistered()) {
                throw new CommandException(
                        ExitCode.SUPERSEDED, "another change cleared spec.deregistered; nothing was removed");
            }
            hasBegun |= step(status).filter(ScalingStep.REMOVING::equals).isPresent();
            String state = scaled.map(Condition::getMessage).orElse("waiting for a new status");
            if (!hasBegun && scaled.filter(Deregistration::needsManualAction).isPresent()) {
                setDeregistered(false);
                throw refusal(state);
            }
            requireManaged();
            deadline = limit.extendDeadline(deadline, status);
            if (clock.instant().isAfter(deadline)) {
                throw new CommandException(
                        ExitCode.TIMED_OUT,
                        "not done after %d s: %s. Nothing was removed, and %s"
                                .formatted(
                                        Duration.between(start, deadline).toSeconds(),
                                        network.staleReason().orElse(state),
                                        CONTINUES));
            }
            progress.show(
                    terminal.canRedraw()
                            ? MessageText.roughly(Duration.between(start, clock.instant())) + " · " + state
                            : state);
            Thread.sleep(POLL);
        }
    }

    private static boolean needsManualAction(Condition scaled) {
        return ConditionReason.LEAVE_REFUSED.matches(scaled) || ConditionReason.COLLATERAL_MISSING.matches(scaled);
    }

    private void requireManaged() {
        Optional<String> unmanaged = network.unmanagedReason();
        if (unmanaged.isPresent()) {
            throw refusal(unmanaged.get());
        }
    }

    private TimeNetwork setDeregistered(boolean deregistered) throws IOException {
        return network.change(known -> new ManifestLoader().withDeregistered(known, deregistered));
    }

    private CommandException refusal(String reason) {
        return CommandException.failed(
                "%s shares its chain with other owners, and its masternodes cannot leave: %s. Nothing was removed. --force removes the network anyway, which can halt the chain for good"
                        .formatted(network.name(), reason));
    }

    private static boolean isCurrent(TimeNetworkStatus status, TimeNetwork desired) {
        return Objects.equals(status.observedGeneration(), desired.getMetadata().getGeneration());
    }

    private static Optional<ScalingStep> step(TimeNetworkStatus status) {
        return Optional.ofNullable(status.scaling()).map(ScalingStatus::step);
    }
}

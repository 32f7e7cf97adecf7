package io.timecoin.timenet.command.watch;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.timenet.output.NetworkReport;
import io.timecoin.timenet.platform.NetworkClient;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Waits for a network to reach the requested state, and maps the outcome to a message and an exit code.
 *
 * @param earlierEvents events from before the change, which are not printed
 */
public record NetworkWait(
        CliContext context,
        NetworkClient network,
        WaitCondition condition,
        Set<String> earlierEvents) {
    public NetworkWait {
        earlierEvents = Set.copyOf(earlierEvents);
    }

    /**
     * Waits for the outcome.
     *
     * @param success prints the result once the state is reached
     * @return the success exit code
     * @throws CommandException if the change fails, is superseded or times out
     */
    public int await(WaitLimit limit, Consumer<NetworkWait> success) throws InterruptedException {
        String goesOn = backgroundNotice(network.arguments(), network.desired(), network.status());
        switch (new ProgressWatcher(context, network, condition, earlierEvents)
                .watch(limit, goesOn)) {
            case Outcome.Done _ -> success.accept(this);
            case Outcome.Held held -> {
                context.terminal().printErr(held.reason());
                printOverview();
            }
            case Outcome.Failed failed -> throw CommandException.failed(failed.reason());
            case Outcome.Superseded other ->
                    throw new CommandException(
                            ExitCode.SUPERSEDED,
                            "another change superseded this one: the image of %s is now %s; timenet status --watch%s shows it"
                                    .formatted(network.name(), other.image(), network.arguments()));
            case Outcome.TimedOut late ->
                    throw new CommandException(
                            ExitCode.TIMED_OUT,
                            "not done after %d s; %s. Waiting for %s"
                                    .formatted(
                                            late.after().toSeconds(), goesOn, late.waitingFor()));
        }
        return ExitCode.OK.number();
    }

    /**
     * Returns the notice that the change continues in the background, with the commands to watch or stop it.
     *
     * @param arguments the options that select this network in other commands
     */
    static String backgroundNotice(
            String arguments, TimeNetwork desired, TimeNetworkStatus status) {
        String image = desired.getSpec().image();
        String back =
                Optional.ofNullable(status.stable())
                        .map(StableRevision::image)
                        .filter(stable -> !stable.equals(image))
                        .map(stable ->
                                ", rollout.paused in its manifest pauses it, timenet rollback%s goes back to %s"
                                        .formatted(arguments, stable))
                        .orElse("");
        return "it continues in the background: timenet status --watch%s shows it%s, timenet down%s ends the network"
                .formatted(arguments, back, arguments);
    }

    public void printOverview() {
        overview(network).lines().forEach(context.terminal()::print);
        context.terminal().print("");
        context.terminal().print(network.hint());
    }

    /** Prints a summary of the rollout since the given status, then the network overview. */
    public void printChange(TimeNetworkStatus before) {
        TimeNetworkStatus now = network.status();
        context.terminal()
                .print(
                        "all masternodes run "
                                + now.image()
                                + "; heights "
                                + new HealthSummary(before).height()
                                + " to "
                                + new HealthSummary(now).height()
                                + ", missed slots: "
                                + now.history().stream()
                                        .findFirst()
                                        .map(RolloutRecord::missedSlots)
                                        .orElse(0L));
        overview(network).lines().forEach(context.terminal()::print);
    }

    public static NetworkReport overview(NetworkClient network) {
        return new NetworkReport(
                network.name(), network.displayState(), network.effectiveStatus(), network.table());
    }
}

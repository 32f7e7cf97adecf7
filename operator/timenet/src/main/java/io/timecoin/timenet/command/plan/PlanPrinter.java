package io.timecoin.timenet.command.plan;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.NetworkManifest;
import io.timecoin.timenet.platform.ProposedChange;
import java.util.Optional;
import java.util.function.Supplier;

/** Computes and prints the plan for {@code timenet plan}, and for {@code --dry-run} of other commands. */
public record PlanPrinter(CliContext context, Format format) {
    /** The exit code of a plan with changes, following the convention of other planning tools. */
    static final int CHANGES = 2;

    /**
     * Prints the plan of a change, or why it is refused, and returns the exit code.
     *
     * @param command the command that would make the change
     */
    public int show(String command, Supplier<ProposedChange> proposal) {
        ProposedChange change;
        try {
            change = proposal.get();
        } catch (CommandException refusal) {
            return refuse(command, refusal);
        }
        print(command, PlanReport.of(change));
        // Scripts treat CHANGES as success and read the plan.
        if (context.terminal().outFailed()) {
            return ExitCode.OUTPUT_LOST.number();
        }
        return change.hasChanges() ? CHANGES : ExitCode.OK.number();
    }

    /** Returns what {@code timenet up} would do. */
    public static ProposedChange propose(CliContext context, Target target, ManifestArgument file) {
        Optional<NetworkClient> known = file.isGiven() ? Optional.empty() : target.platform().find(target.name());
        if (known.isEmpty()) {
            NetworkManifest manifest = target.takeManifest(file);
            target.platform().find(target.name()).ifPresent(network -> network.noteIfStale(context.terminal()));
            return target.platform().propose(manifest);
        }
        known.get().noteIfStale(context.terminal());
        TimeNetwork desired = known.get().desired();
        return ProposedChange.of(Optional.of(desired), desired, known.get().forecast(desired));
    }

    /** Maps invalid input to exit code 1, because 2 means that there are changes. */
    private int refuse(String command, CommandException refusal) {
        print(command, PlanReport.refused(refusal.reasons().stream().map(context.terminal()::withoutSecrets).toList()));
        return refusal.exitCode() == ExitCode.BAD_INPUT ? ExitCode.FAILED.number() : refusal.exitCode().number();
    }

    private void print(String command, PlanReport report) {
        switch (format) {
            case TEXT ->
                    report.lines(command).stream()
                            .map(context.terminal()::withHints)
                            .map(line -> report.refused().isEmpty() ? line : context.terminal().withoutSecrets(line))
                            .forEach(context.terminal()::print);
            case JSON -> context.terminal().print(StateFiles.toJson(report));
        }
    }
}

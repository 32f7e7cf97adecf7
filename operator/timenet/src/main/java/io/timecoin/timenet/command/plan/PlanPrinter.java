package io.timecoin.timenet.command.plan;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.timenet.platform.ProposedChange;
import java.util.Optional;

/** Computes and prints the plan for {@code timenet plan} and {@code timenet up --dry-run}. */
public record PlanPrinter(CliContext context, Format format) {
    /** The exit code of a plan with changes, following the convention of other planning tools. */
    static final int CHANGES = 2;

    /** Prints the plan and returns the exit code. */
    public int show(Platform platform, ManifestArgument file, Optional<String> name) {
        ProposedChange change;
        try {
            change = propose(platform, file, name);
        } catch (CommandException refusal) {
            return refuse(refusal);
        }
        print(PlanReport.of(change));
        // Scripts treat CHANGES as success and read the plan.
        if (context.terminal().outFailed()) {
            return ExitCode.OUTPUT_LOST.number();
        }
        return change.hasChanges() ? CHANGES : ExitCode.OK.number();
    }

    private ProposedChange propose(
            Platform platform, ManifestArgument file, Optional<String> name) {
        Optional<NetworkClient> known = file.isGiven() ? Optional.empty() : platform.find(name);
        if (known.isEmpty()) {
            return platform.propose(file.read(context, name), file.path(context).toString());
        }
        TimeNetwork desired = known.get().desired();
        return ProposedChange.of(Optional.of(desired), desired, known.get().forecast(desired));
    }

    /** Maps invalid input to exit code 1, because 2 means that there are changes. */
    private int refuse(CommandException refusal) {
        print(PlanReport.refused(refusal.reasons()));
        return refusal.exitCode() == ExitCode.BAD_INPUT
                ? ExitCode.FAILED.number()
                : refusal.exitCode().number();
    }

    private void print(PlanReport report) {
        switch (format) {
            case TEXT -> report.lines().forEach(context.terminal()::print);
            case JSON -> context.terminal().print(StateFiles.toJson(report));
        }
    }
}

package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import io.timecoin.timenet.place.ProposedChange;
import java.util.Optional;

/** Computes and prints the plan for {@code timenet plan} and {@code timenet up --dry-run}. */
record Planning(Machine machine, Format format) {
    /** The exit code of a plan with changes, following the convention of other planning tools. */
    static final int CHANGES = 2;

    /** Prints the plan and returns the exit code. */
    int show(Place place, NetworkFile file, Optional<String> name) {
        ProposedChange change;
        try {
            change = propose(place, file, name);
        } catch (CommandException refusal) {
            return refuse(refusal);
        }
        print(PlanReport.of(change));
        // Scripts treat CHANGES as success and read the plan.
        if (machine.terminal().outFailed()) {
            return ExitCode.OUTPUT_LOST.number();
        }
        return change.hasChanges() ? CHANGES : ExitCode.OK.number();
    }

    private static ProposedChange goingOn(PlacedNetwork network) {
        return ProposedChange.of(
                Optional.of(network.desired()),
                network.desired(),
                network.forecast(network.desired()));
    }

    private ProposedChange propose(Place place, NetworkFile file, Optional<String> name) {
        Optional<PlacedNetwork> known = file.isGiven() ? Optional.empty() : place.find(name);
        return known.map(Planning::goingOn)
                .orElseGet(() ->
                        place.propose(file.read(machine, name), file.path(machine).toString()));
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
            case TEXT -> report.lines().forEach(machine.terminal()::print);
            case JSON -> machine.terminal().print(report.json());
        }
    }
}

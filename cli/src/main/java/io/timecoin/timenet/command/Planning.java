package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import io.timecoin.timenet.place.ProposedChange;
import java.util.Optional;

/** Shows what {@code timenet up} would do. */
record Planning(Machine machine, Format format) {
    /** As tools that plan have it: the exit code of a plan with changes. */
    static final int CHANGES = 2;

    /** Shows the plan and gives its exit code. */
    int show(Place place, NetworkFile file, Optional<String> name) {
        ProposedChange change;
        try {
            change = propose(place, file, name);
        } catch (CommandException refusal) {
            return refuse(refusal);
        }
        print(PlanReport.of(change));
        // Scripts take CHANGES for a success and read the plan.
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

    /** Bad input has a code of its own here, for 2 means changes. */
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

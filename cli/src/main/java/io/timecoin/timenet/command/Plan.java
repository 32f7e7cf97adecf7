package io.timecoin.timenet.command;

import io.timecoin.cli.Format;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.place.Place;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet plan}, which previews a change without applying it. */
@Command(
        name = "plan",
        description =
                "Previews timenet up: which masternodes are created, restarted and removed, the"
                        + " waves, the estimated duration, and what cannot be rolled back.",
        exitCodeOnInvalidInput = 1,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no changes",
            "1:failed, or the file is invalid",
            "2:there are changes",
            "3:there is no such network or image",
            "6:the plan could not be written",
        })
final class Plan implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final NetworkFile file = new NetworkFile();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    Plan(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() {
        try (Place place = on.open(machine)) {
            return new Planning(machine, format).show(place, file, network.name());
        }
    }
}

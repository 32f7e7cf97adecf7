package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet down}, which stops a network and optionally deletes its data. */
@Command(
        name = "down",
        description = "Stops a network and keeps its keys and chain. timenet up resumes it.")
final class Down implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();
    @Mixin private final NetworkOption network = new NetworkOption();

    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = "--data",
            description =
                    "Also delete the network's chain, keys and logs. On a chain with other owners, first deregister its masternodes, and keep their keys.")
    private boolean data;

    @Option(
            names = "--force",
            description =
                    "With --data: do not deregister the masternodes. This can halt the other owners' chain for good.")
    private boolean force;

    Down(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (force && !data) {
            throw CommandException.badInput("--force goes with --data only");
        }
        WaitLimit limit = timeout.limit();
        try (Place place = on.open(machine)) {
            PlacedNetwork placed = place.network(network.name());
            if (data && !force) {
                new Deregistration(placed, machine.terminal(), machine.clock()).run(limit);
            }
            machine.terminal().print(placed.takeDown(data));
        }
        return ExitCode.OK.number();
    }
}

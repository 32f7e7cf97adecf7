package io.timecoin.timenet.command;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Table;
import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet ls}, which lists the networks on a platform. */
@Command(name = "ls", description = "Lists the local networks, or those of a cluster.")
final class ListNetworks implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();

    ListNetworks(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() {
        try (Place place = on.open(machine)) {
            List<List<String>> rows = place.networks().stream().map(ListNetworks::row).toList();
            new Table(List.of("NETWORK", "PHASE", "VERSION", "WHERE"), rows)
                    .lines()
                    .forEach(machine.terminal()::print);
        }
        return ExitCode.OK.number();
    }

    private static List<String> row(PlacedNetwork network) {
        TimeNetworkStatus status = network.status();
        return List.of(
                network.name(),
                network.standing(),
                Objects.requireNonNullElse(status.version(), "-"),
                network.location());
    }
}

package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.PreviousImage;
import io.timecoin.timenet.place.Documents;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet rollback}, which returns a network to its previous image. */
@Command(
        name = "rollback",
        description =
                "Rolls back to the most recent successfully rolled out image that differs from "
                        + "the one in the spec.")
final class Rollback implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    Rollback(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (Place place = on.open(machine)) {
            return rollBack(place.network(network.name()));
        }
    }

    private int rollBack(PlacedNetwork running) throws IOException, InterruptedException {
        TimeNetwork desired = running.desired();
        String image =
                PreviousImage.of(running.status(), desired.getSpec().image())
                        .orElseThrow(() ->
                                CommandException.notFound(
                                        "network "
                                                + running.name()
                                                + " has completed no rollout of another image:"
                                                + " there is nothing to go back to"));
        if (running.lacks(ImageReference.parse(image))) {
            throw CommandException.notFound("the image " + image + " is no longer on this machine");
        }
        TimeNetwork wanted = new Documents().withImage(desired, image);
        return new ImageChange(machine, running).apply(wanted, timeout.limit());
    }
}

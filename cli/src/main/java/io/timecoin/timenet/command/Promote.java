package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.pass.Promotions;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet promote}, which continues a rollout that is held after its canaries. */
@Command(
        name = "promote",
        description = "Continues a rollout that holds at its canaries, and waits for its end.")
final class Promote implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    Promote(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (Place place = on.open(machine)) {
            PlacedNetwork running = place.network(network.name());
            TimeNetworkStatus before = running.status();
            RolloutStatus rollout =
                    Optional.ofNullable(before.rollout())
                            .filter(one -> Promotions.hold(one).isPresent())
                            .orElseThrow(() -> CommandException.notFound(Promotions.NOTHING_HELD));
            Set<String> told = Set.copyOf(running.events());
            running.annotate(Promotions.ANNOTATION, Promotions.valueFor(rollout));
            return new NetworkWait(machine, running, Goal.image(rollout.image()), told)
                    .await(timeout.limit(), ending -> ending.printChange(before));
        }
    }
}

package io.timecoin.timenet.command;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Screen;
import io.timecoin.cli.Terminal.Drawing;
import io.timecoin.cli.machine.Machine;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.timenet.output.NetworkScreen;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet status}, which prints or watches a network's status. */
@Command(name = "status", description = "Shows a network's status and any unhealthy conditions.")
final class Status implements Callable<Integer> {
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();
    @Mixin private final NetworkOption network = new NetworkOption();

    @Option(names = "--watch", description = "Refresh every second.")
    private boolean watch;

    @Option(
            names = {"-o", "--output"},
            description = "text or json; json prints the whole TimeNetwork.")
    private Format format = Format.TEXT;

    Status(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Place place = on.open(machine)) {
            PlacedNetwork shown = place.network(network.name());
            if (watch && format == Format.TEXT && machine.terminal().redraws()) {
                watch(shown);
            }
            ExitCode code = show(shown);
            while (watch && !machine.terminal().out().checkError()) {
                Thread.sleep(LOOK_AGAIN);
                if (machine.terminal().redraws()) {
                    machine.terminal().out().print(CLEAR_SCREEN);
                }
                code = show(shown);
            }
            return code.number();
        }
    }

    /** Redraws the screen until the command is interrupted or the network is deleted. */
    private void watch(PlacedNetwork shown) throws InterruptedException {
        try (Screen screen = new Screen(machine.terminal())) {
            while (true) {
                NetworkScreen view =
                        new NetworkScreen(
                                shown.name(),
                                shown.standing(),
                                shown.seen(),
                                machine.clock().instant());
                screen.draw(
                        view.lines(
                                Screen.size(), machine.terminal().drawing() == Drawing.COLOURED));
                Thread.sleep(LOOK_AGAIN);
            }
        }
    }

    private ExitCode show(PlacedNetwork shown) {
        switch (format) {
            case TEXT -> NetworkWait.overview(shown).lines().forEach(machine.terminal()::print);
            case JSON -> machine.terminal().print(json(shown));
        }
        return shown.abandoned().isEmpty() ? ExitCode.OK : ExitCode.NOT_FOUND;
    }

    private static String json(PlacedNetwork shown) {
        TimeNetwork whole = shown.desired();
        whole.setStatus(shown.seen());
        return TimeNetworkCodec.toJson(whole);
    }
}

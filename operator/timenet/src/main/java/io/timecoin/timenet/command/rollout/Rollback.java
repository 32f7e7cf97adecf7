package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.PreviousImage;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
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
public final class Rollback implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    public Rollback(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (Platform platform = on.open(context)) {
            return rollBack(platform.network(network.name()));
        }
    }

    private int rollBack(NetworkClient running) throws IOException, InterruptedException {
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
        TimeNetwork wanted = new ManifestLoader().withImage(desired, image);
        return new ImageChange(context, running).apply(wanted, timeout.limit());
    }
}

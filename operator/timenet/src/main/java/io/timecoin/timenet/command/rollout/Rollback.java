package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.PreviousImage;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet rollback}, which returns a network to its previous image. */
@Command(
        name = "rollback",
        description =
                "Rolls back to the most recent successfully rolled out image that differs from "
                        + "the one in the spec.")
public final class Rollback extends NetworkCommand {

    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    public Rollback(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        NetworkClient running = platform.network(network.name());
        TimeNetwork desired = running.desired();
        String image =
                PreviousImage.of(running.status(), desired.getSpec().image())
                        .orElseThrow(() ->
                                CommandException.notFound(
                                        "network %s has completed no rollout of another image: there is nothing to go back to"
                                                .formatted(running.name())));
        if (running.lacks(ImageReference.parse(image))) {
            throw CommandException.notFound("the image " + image + " is no longer on this machine");
        }
        TimeNetwork wanted = new ManifestLoader().withImage(desired, image);
        new RolloutControl(context, running, timeout.limit()).changeImage(wanted);
        return ExitCode.OK.number();
    }
}

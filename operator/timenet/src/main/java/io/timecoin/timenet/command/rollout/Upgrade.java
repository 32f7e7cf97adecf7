package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.crds.v1alpha1.TimeNetwork;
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
import picocli.CommandLine.Option;

/** Implements {@code timenet upgrade}, which rolls out another image in waves. */
@Command(
        name = "upgrade",
        description = "Upgrades a network's masternodes to another image in gated waves.")
public final class Upgrade implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = "--image",
            required = true,
            paramLabel = "NAME:TAG",
            description =
                    "The image, such as time-node:1.2.1; built from this checkout if missing.")
    private String image = "";

    public Upgrade(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (Platform platform = on.open(context)) {
            return upgrade(platform.network(network.name()));
        }
    }

    private int upgrade(NetworkClient running) throws IOException, InterruptedException {
        TimeNetwork wanted = new ManifestLoader().withImage(running.desired(), image);
        running.require(ImageReference.parse(image));
        ImageChange change = new ImageChange(context, running);
        if (change.isNoOp(image)) {
            context.terminal()
                    .print(
                            "network "
                                    + running.name()
                                    + " runs "
                                    + image
                                    + " already: nothing to do");
            return ExitCode.OK.number();
        }
        return change.apply(wanted, timeout.limit());
    }
}

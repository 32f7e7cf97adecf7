package io.timecoin.timenet.command.option;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.platform.Platform;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** The base of the commands that act on the network that {@code --on} and {@code --network} select. */
public abstract class NetworkCommand implements Callable<Integer> {
    protected final CliContext context;
    @Mixin protected final PlatformOption on = new PlatformOption();
    @Mixin protected final NetworkOption network = new NetworkOption();

    protected NetworkCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public final Integer call() throws Exception {
        network.completeHints(context, on);
        try (Platform platform = on.open(context)) {
            return run(platform);
        }
    }

    /** Runs the command and returns its exit code. The platform connects on first use. */
    protected abstract int run(Platform platform) throws Exception;
}

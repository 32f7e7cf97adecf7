package io.timecoin.timenet.command.option;

import io.timecoin.cli.context.CliContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** The base of the commands that act on the network that {@code --on} and {@code --network} select. */
public abstract class NetworkCommand implements Callable<Integer> {
    protected final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();

    protected NetworkCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public final Integer call() throws Exception {
        try (Target target = Target.of(context, on, network.name())) {
            return run(target);
        }
    }

    /** Runs the command and returns its exit code. */
    protected abstract int run(Target target) throws Exception;
}

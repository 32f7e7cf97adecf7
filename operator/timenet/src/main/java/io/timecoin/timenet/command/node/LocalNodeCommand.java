package io.timecoin.timenet.command.node;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.local.LocalNetwork;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The base of the commands that act on one masternode of a local network. */
abstract class LocalNodeCommand implements Callable<Integer> {
    final CliContext context;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(index = "0", paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    String node = "";

    LocalNodeCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        try (Target target = Target.of(context, new PlatformOption(), network.name())) {
            LocalNetwork selected = target.localNetwork();
            if (changesNetwork()) {
                target.announce(selected.name());
            }
            return run(target, selected);
        }
    }

    /** Runs the command and returns its exit code. */
    abstract int run(Target target, LocalNetwork selected) throws IOException, InterruptedException;

    boolean changesNetwork() {
        return true;
    }
}

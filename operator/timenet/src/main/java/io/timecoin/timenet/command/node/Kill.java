package io.timecoin.timenet.command.node;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.local.process.NodeProcesses;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet kill}, which kills a local masternode to simulate a crash. */
@Command(
        name = "kill",
        description = "Kills a masternode to simulate a crash. It restarts automatically.")
public final class Kill implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    public Kill(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (!NodeProcesses.kill(network.node(context, node))) {
            throw CommandException.notFound(node + " is not running");
        }
        context.terminal().print(node + " was killed; the supervisor starts it again");
        return ExitCode.OK.number();
    }
}

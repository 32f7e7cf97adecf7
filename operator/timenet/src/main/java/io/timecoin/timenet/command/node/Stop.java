package io.timecoin.timenet.command.node;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.state.NodeFolder;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet stop}, which stops a local masternode and keeps it down. */
@Command(
        name = "stop",
        description = "Stops a masternode and keeps it down, to simulate a failed host.")
public final class Stop implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    public Stop(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        NodeFolder folder = network.node(context, node);
        folder.setStopped(true);
        if (!NodeProcesses.stopAndWait(folder, context.clock().instant())) {
            throw CommandException.failed(node + " is still running after SIGKILL; see its log");
        }
        context.terminal()
                .print(node + " is down until timenet start " + node + ", or until a rollout");
        return ExitCode.OK.number();
    }
}

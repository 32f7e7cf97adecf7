package io.timecoin.timenet.command.node;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.state.NodeFolder;
import picocli.CommandLine.Command;

/** Implements {@code timenet stop}, which stops a local masternode and keeps it down. */
@Command(
        name = "stop",
        description = "Stops a masternode and keeps it down, to simulate a failed host.")
public final class Stop extends LocalNodeCommand {

    public Stop(CliContext context) {
        super(context);
    }

    @Override
    int run() {
        NodeFolder folder = network().masternode(node);
        context.terminal()
                .onInterrupt(
                        "%s may be stopping, and then stays down until timenet start %s"
                                .formatted(node, node));
        folder.setStopped(true);
        if (!NodeProcesses.stopAndWait(folder, context.clock().instant())) {
            throw CommandException.failed(node + " is still running after SIGKILL; see its log");
        }
        context.terminal()
                .printText(node + " is down until timenet start " + node + ", or until a rollout");
        return ExitCode.OK.number();
    }
}

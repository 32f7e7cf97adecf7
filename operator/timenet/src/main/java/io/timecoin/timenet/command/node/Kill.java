package io.timecoin.timenet.command.node;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.state.NodeFolder;
import picocli.CommandLine.Command;

/** Implements {@code timenet kill}, which kills a local masternode to simulate a crash. */
@Command(name = "kill", description = "Kills a masternode to simulate a crash. It restarts automatically.")
public final class Kill extends LocalNodeCommand {

    public Kill(CliContext context) {
        super(context);
    }

    @Override
    int run(Target target, LocalNetwork selected) {
        NodeFolder folder = selected.masternode(node);
        context.terminal().onInterrupt(node + " may have been killed; the supervisor then starts it again");
        if (!NodeProcesses.kill(folder)) {
            throw CommandException.notFound(node + " is not running");
        }
        context.terminal().print(node + " was killed; the supervisor starts it again");
        return ExitCode.OK.number();
    }
}

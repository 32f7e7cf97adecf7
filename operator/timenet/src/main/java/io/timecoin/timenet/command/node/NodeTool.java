package io.timecoin.timenet.command.node;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.process.NodeProcesses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet node}, which runs a {@code time-node} data command on a local masternode. */
@Command(
        name = "node",
        description = {
            "Runs a time-node data command, such as backup, verify or snapshot, on a local masternode.",
            "If the command needs a stopped masternode, run timenet stop NODE first."
        })
public final class NodeTool extends LocalNodeCommand {

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description =
                    "A time-node command and its arguments, such as backup DIR; --help lists them.")
    private List<String> command = new ArrayList<>();

    public NodeTool(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return new NodeProcesses(network().folder(), ImageStore.of(context), context.java())
                .runTool(network().masternode(node), command);
    }
}

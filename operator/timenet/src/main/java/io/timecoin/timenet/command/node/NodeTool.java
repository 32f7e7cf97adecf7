package io.timecoin.timenet.command.node;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet node}, which runs a {@code time-node} data command on a local masternode. */
@Command(
        name = "node",
        description = {
            "Runs a time-node data command, such as backup, verify or snapshot, on a local masternode.",
            "If the command needs a stopped masternode, run timenet stop NODE first.",
            "With several networks and no -n, restore, resync and snapshot import ask at a terminal."
        })
public final class NodeTool extends LocalNodeCommand {
    /** These keep the old data directory, but no command undoes them, and a rewind can make the key double-sign. */
    private static final List<List<String>> REPLACING =
            List.of(List.of("restore"), List.of("resync"), List.of("snapshot", "import"));

    private static final List<List<String>> NEED_STOPPED =
            Stream.concat(REPLACING.stream(), Stream.of(List.of("verify"), List.of("rebuild"))).toList();

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "A time-node command and its arguments, such as backup DIR; --help lists them.")
    private List<String> command = new ArrayList<>();

    public NodeTool(CliContext context) {
        super(context);
    }

    @Override
    int run(Target target, LocalNetwork selected) throws IOException, InterruptedException {
        NodeFolder masternode = selected.masternode(node);
        if (isOneOf(NEED_STOPPED) && masternode.running().isPresent()) {
            throw CommandException.notFound(
                    "%s is running and uses its data; run timenet stop %s first".formatted(node, node));
        }
        if (isOneOf(REPLACING)) {
            target.confirmDefault("node", "Replace the data of " + node + " in " + selected.name() + "?");
        }
        context.terminal()
                .onInterrupt(
                        "the %s command may not have finished on %s; repeat it".formatted(command.getFirst(), node)
                                + (masternode.stopped()
                                        ? ". The masternode stays down until timenet start " + node
                                        : ""));
        return new NodeProcesses(selected.folder(), ImageStore.of(context), context.java())
                .runTool(masternode, command);
    }

    @Override
    boolean changesNetwork() {
        return isOneOf(REPLACING) || isOneOf(List.of(List.of("rebuild")));
    }

    private boolean isOneOf(List<List<String>> commands) {
        return !command.contains("--help")
                && !command.contains("-h")
                && commands.stream().anyMatch(words -> Collections.indexOfSubList(command, words) == 0);
    }
}

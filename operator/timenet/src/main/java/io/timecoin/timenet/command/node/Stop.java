package io.timecoin.timenet.command.node;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.state.NodeFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet stop}, which stops local masternodes and keeps them down. */
@Command(name = "stop", description = "Stops masternodes and keeps them down, to simulate failed hosts.")
public final class Stop extends LocalNodeCommand {

    @Parameters(index = "1..*", paramLabel = "NODE", description = "Further masternodes.")
    private List<String> further = new ArrayList<>();

    public Stop(CliContext context) {
        super(context);
    }

    @Override
    int run(Target target, LocalNetwork selected) {
        List<String> names = Stream.concat(Stream.of(node), further.stream()).distinct().toList();
        // A mistyped name stops none of them.
        List<NodeFolder> folders = names.stream().map(selected::masternode).toList();
        context.terminal()
                .onInterrupt(
                        "%s may be stopping, and then %s down until timenet start %s"
                                .formatted(
                                        String.join(", ", names),
                                        names.size() == 1 ? "stays" : "stay",
                                        String.join(" ", names)));
        for (NodeFolder folder : folders) {
            folder.setStopped(true);
            if (!NodeProcesses.stopAndWait(folder, context.clock().instant())) {
                throw CommandException.failed(folder.name() + " is still running after SIGKILL; see its log");
            }
            context.terminal()
                    .printText("%1$s is down until timenet start %1$s, or until a rollout".formatted(folder.name()));
        }
        return ExitCode.OK.number();
    }
}

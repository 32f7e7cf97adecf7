package io.timecoin.timenet.command.node;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.local.LocalNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet start}, which starts a stopped local masternode. */
@Command(name = "start", description = "Starts stopped masternodes.")
public final class Start extends LocalNodeCommand {

    @Parameters(index = "1..*", paramLabel = "NODE", description = "Further masternodes.")
    private List<String> further = new ArrayList<>();

    public Start(CliContext context) {
        super(context);
    }

    @Override
    int run(Target target, LocalNetwork selected) {
        List<String> names = Stream.concat(Stream.of(node), further.stream()).toList();
        // A mistyped name starts none of them.
        names.forEach(selected::masternode);
        context.terminal()
                .onInterrupt(
                        "the supervisor keeps starting those that the command has reached; it is safe to repeat timenet start "
                                + String.join(" ", names));
        for (String name : names) {
            boolean answers = selected.start(name);
            context.terminal().print(name + (answers ? " runs" : " has started, but is not responding yet"));
        }
        return ExitCode.OK.number();
    }
}

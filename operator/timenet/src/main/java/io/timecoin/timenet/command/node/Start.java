package io.timecoin.timenet.command.node;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import picocli.CommandLine.Command;

/** Implements {@code timenet start}, which starts a stopped local masternode. */
@Command(name = "start", description = "Starts a stopped masternode.")
public final class Start extends LocalNodeCommand {

    public Start(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() {
        boolean answers = network().start(node);
        context.terminal()
                .print(node + (answers ? " runs" : " has started, but is not responding yet"));
        return ExitCode.OK.number();
    }
}

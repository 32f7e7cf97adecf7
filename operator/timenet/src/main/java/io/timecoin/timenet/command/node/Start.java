package io.timecoin.timenet.command.node;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.local.LocalNetwork;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet start}, which starts a stopped local masternode. */
@Command(name = "start", description = "Starts a stopped masternode.")
public final class Start implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    public Start(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        boolean answers = new LocalNetwork(context, network.existing(context)).start(node);
        context.terminal()
                .print(node + (answers ? " runs" : " has started, but is not responding yet"));
        return ExitCode.OK.number();
    }
}

package io.timecoin.timenet.command.node;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet logs}, which prints a masternode's log. */
@Command(name = "logs", description = "Shows the log of a masternode.")
public final class Logs extends NetworkCommand {

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Follow the log.")
    private boolean follow;

    public Logs(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        platform.network(network.name()).showLog(node, follow);
        return ExitCode.OK.number();
    }
}

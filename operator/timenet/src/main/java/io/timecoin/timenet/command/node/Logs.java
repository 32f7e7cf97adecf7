package io.timecoin.timenet.command.node;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet logs}, which prints a masternode's log. */
@Command(name = "logs", description = "Shows the log of a masternode.")
public final class Logs implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();

    @Parameters(paramLabel = "NODE", description = "Name of the masternode, such as gold-0.")
    private String node = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Follow the log.")
    private boolean follow;

    public Logs(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (Platform platform = on.open(context)) {
            platform.network(network.name()).showLog(node, follow);
        }
        return ExitCode.OK.number();
    }
}

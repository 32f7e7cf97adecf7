package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet down}, which stops a network and optionally deletes its data. */
@Command(
        name = "down",
        description = "Stops a network and keeps its keys and chain. timenet up resumes it.")
final class Down implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();

    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = "--data",
            description =
                    "Also delete the network's chain, keys and logs. On a chain with other owners, first deregister its masternodes, and keep their keys.")
    private boolean data;

    @Option(
            names = "--force",
            description =
                    "With --data: do not deregister the masternodes. This can halt the other owners' chain for good.")
    private boolean force;

    Down(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (force && !data) {
            throw CommandException.badInput("--force goes with --data only");
        }
        WaitLimit limit = timeout.limit();
        try (Platform platform = on.open(context)) {
            NetworkClient client = platform.network(network.name());
            if (data && !force) {
                new Deregistration(client, context.terminal(), context.clock()).run(limit);
            }
            context.terminal().print(client.shutDown(data));
        }
        return ExitCode.OK.number();
    }
}

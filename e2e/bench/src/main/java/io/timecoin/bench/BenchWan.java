package io.timecoin.bench;

import io.timecoin.bench.wan.Wan;
import io.timecoin.bench.wan.WanConditions;
import io.timecoin.bench.wan.WanSession;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet bench wan}, which runs a command whose masternodes are far apart. */
@Command(
        name = "wan",
        description =
                "Runs a command in a network namespace that delays and loses packets between local"
                        + " masternodes, and exits with its code. All packets are lost while the file"
                        + " that "
                        + WanSession.OUTAGE_VARIABLE
                        + " names exists. Needs Linux and root.")
final class BenchWan implements Callable<Integer> {
    private final CliContext context;

    @Option(
            names = "--round-trip",
            paramLabel = "MS",
            description = "Round trip in milliseconds. Default: ${DEFAULT-VALUE}.")
    private int roundTripMillis = 150;

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            description = "Share of the packets that are lost, such as 0.5. Default: 0.")
    private double lossPercent;

    @Parameters(
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --. Its networks end with it.")
    private List<String> command = List.of();

    BenchWan(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        WanConditions conditions =
                CommandException.validate(() -> new WanConditions(Duration.ofMillis(roundTripMillis), lossPercent));
        List<String> missing = Wan.missing();
        if (!missing.isEmpty()) {
            throw CommandException.failed("nothing was started: delaying packets needs " + String.join(", ", missing));
        }
        try (WanSession session = new WanSession(context, conditions)) {
            Runtime.getRuntime().addShutdownHook(new Thread(session::close, "end of the session"));
            return session.run(command);
        }
    }
}

package io.timecoin.timenet.command;

import static io.timecoin.cli.CommandException.require;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.RemoteOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.LoadPlan;
import io.timecoin.timenet.load.LoadReport;
import io.timecoin.timenet.load.LoadRun;
import io.timecoin.timenet.platform.NetworkClient;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet load}, which runs a payment load test. */
@Command(
        name = "load",
        description =
                "Generates payments from many owners, including chained and double spends, and "
                        + "reports their outcome.")
final class Load extends NetworkCommand {
    @Mixin private final RemoteOption remote = new RemoteOption();

    @Option(names = "--rate", paramLabel = "R", description = "Payments per second. Default: ${DEFAULT-VALUE}.")
    private int rate = 100;

    @Option(names = "--seconds", paramLabel = "S", description = "Duration in seconds. Default: ${DEFAULT-VALUE}.")
    private int seconds = 30;

    @Option(
            names = "--until-eof",
            description = "Stop paying when standard input ends, or after --seconds at the latest.")
    private boolean untilEof;

    @Option(
            names = "--double-spends",
            paramLabel = "N",
            description = "Double spends per thousand payments, each sent to two nodes. Default: ${DEFAULT-VALUE}.")
    private int doubleSpends = 10;

    @Option(
            names = "--grace",
            paramLabel = "S",
            description =
                    "Seconds to wait, beyond one block interval, for all payments to be final and "
                            + "in a block. Default: ${DEFAULT-VALUE}.")
    private int grace = 60;

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    Load(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) throws Exception {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        require(rate >= 1 && rate <= 100_000, "--rate must be from 1 to 100000");
        require(seconds >= 1 && seconds <= 86_400, "--seconds must be from 1 to 86400");
        require(doubleSpends >= 0 && doubleSpends <= 1_000, "--double-spends: 0 to 1000");
        require(grace >= 0, "--grace must not be negative");
        LoadPlan plan = new LoadPlan(rate, seconds, doubleSpends, Duration.ofSeconds(grace));
        Optional<Funds> elsewhere = remote.funds();
        if (elsewhere.isPresent()) {
            target.requireOnly("--rpc-url");
            return load(plan, elsewhere.get());
        }
        NetworkClient network = target.networkToChange();
        return new NetworkDiagnosis(context.terminal(), network).explain(() -> load(plan, network.funds()));
    }

    private int load(LoadPlan plan, Funds funds) throws Exception {
        try (funds;
                LoadRun run = new LoadRun(plan, funds, context.terminal())) {
            if (untilEof) {
                Thread.ofPlatform().daemon().name("until-eof").start(() -> stopAtEof(run));
            }
            context.terminal()
                    .onInterrupt(
                            "the load has stopped without a report; the payments that it sent may still become final, and their coins do not return");
            LoadReport report = run.run();
            switch (format) {
                case TEXT -> report.lines(!context.terminal().interactive()).forEach(context.terminal()::print);
                case JSON -> context.terminal().print(StateFiles.toJson(report));
            }
            return (report.isGood() ? ExitCode.OK : ExitCode.FAILED).number();
        }
    }

    private void stopAtEof(LoadRun run) {
        try {
            context.terminal().in().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            context.terminal().printErr("cannot read standard input: " + e.getMessage());
        }
        run.stopPaying();
    }
}

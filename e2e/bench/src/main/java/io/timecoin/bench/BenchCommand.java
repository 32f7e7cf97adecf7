package io.timecoin.bench;

import io.timecoin.api.text.TextLocale;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.TimenetCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Implements {@code timenet bench}, the parent command of the benchmarks. */
@Command(
        name = "bench",
        synopsisSubcommandLabel = "COMMAND",
        description = "Benchmarks networks, locally or on Kubernetes.")
public final class BenchCommand {
    private BenchCommand() {}

    /** Entry point that the launcher runs for {@code timenet bench}; the arguments include {@code bench}. */
    public static void main(String[] arguments) {
        TextLocale.install();
        CliContext context = CliContext.ofProcess();
        System.exit(context.terminal().execute(timenetWithBenchmarks(context), arguments));
    }

    /** The whole {@code timenet} command line, as users see it. */
    public static CommandLine timenetWithBenchmarks(CliContext context) {
        return TimenetCommand.commandLine(context, commandLine(context));
    }

    private static CommandLine commandLine(CliContext context) {
        return new CommandLine(new BenchCommand())
                .addSubcommand(new BenchStart(context))
                .addSubcommand(new BenchUpgrade(context))
                .addSubcommand(new BenchMoney(context))
                .addSubcommand(new BenchCpu(context))
                .addSubcommand(new BenchFullBlock(context))
                .addSubcommand(new BenchAge(context))
                .addSubcommand(new BenchScale(context))
                .addSubcommand(new BenchWan(context));
    }
}

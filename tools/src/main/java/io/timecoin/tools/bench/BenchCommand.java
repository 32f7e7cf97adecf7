package io.timecoin.tools.bench;

import io.timecoin.cli.machine.Machine;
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
        Machine machine = Machine.ofProcess();
        System.exit(machine.terminal().execute(timenetWithBenchmarks(machine), arguments));
    }

    /** The whole {@code timenet} command line, as users see it. */
    public static CommandLine timenetWithBenchmarks(Machine machine) {
        return TimenetCommand.commandLine(machine, commandLine(machine));
    }

    private static CommandLine commandLine(Machine machine) {
        return new CommandLine(new BenchCommand())
                .addSubcommand(new BenchStart(machine))
                .addSubcommand(new BenchTestnet(machine))
                .addSubcommand(new BenchNode(machine))
                .addSubcommand(new BenchRollout(machine))
                .addSubcommand(new BenchMoney(machine))
                .addSubcommand(new BenchWallet(machine))
                .addSubcommand(new BenchGrowth(machine))
                .addSubcommand(new BenchScale(machine));
    }
}

package io.timecoin.timenet.bench;

import io.timecoin.cli.machine.Machine;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the benchmarks. */
@Command(
        name = "bench",
        synopsisSubcommandLabel = "COMMAND",
        description = "Measures networks, on this machine or on Kubernetes.")
public final class BenchCommand {
    private BenchCommand() {}

    /** All benchmarks, working with this machine. */
    public static CommandLine commandLine(Machine machine) {
        return new CommandLine(new BenchCommand())
                .addSubcommand(new BenchStart(machine))
                .addSubcommand(new BenchNode(machine))
                .addSubcommand(new BenchRollout(machine))
                .addSubcommand(new BenchMoney(machine))
                .addSubcommand(new BenchGrowth(machine));
    }
}

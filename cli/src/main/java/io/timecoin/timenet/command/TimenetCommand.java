package io.timecoin.timenet.command;

import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.CommandTree;
import io.timecoin.cli.Version;
import io.timecoin.cli.machine.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The root {@code timenet} command, which assembles all subcommands. */
@Command(
        name = "timenet",
        mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs TIME Coin masternode networks, locally or on Kubernetes.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:failed, or the rollout was rolled back",
            "2:invalid input; nothing was changed",
            "3:not running, or there is no such network, node or image",
            "4:timed out; the change continues in the background",
            "5:superseded by another change",
            CheckedOutput.EXIT_CODE_HELP,
        })
public final class TimenetCommand {
    /** Set after the subcommands are added, so that they do not inherit it. */
    private static final String[] FOOTER = {
        "",
        "timenet test [--all | --changed [COMMIT] | MODULE] builds and tests a checkout.",
        "timenet sim [--seed N] [--scenario S] [--minutes M] [--trace] runs the simulator.",
        "timenet bench runs benchmarks, on this machine or on Kubernetes.",
        "timenet release builds packages, images and Kubernetes manifests.",
        "Networks are kept in $XDG_STATE_HOME/timenet, images in $XDG_DATA_HOME/timenet.",
    };

    private TimenetCommand() {}

    /**
     * Builds the complete command tree.
     *
     * @param others additional subcommands from other modules
     */
    public static CommandLine commandLine(Machine machine, CommandLine... others) {
        CommandLine program = commands(machine).commandLine(List.of());
        Stream.of(others).forEach(program::addSubcommand);
        return configure(program, machine);
    }

    /** Builds only the part of the command tree that these arguments need. */
    public static CommandLine commandLine(Machine machine, List<String> arguments) {
        return configure(commands(machine).commandLine(arguments), machine);
    }

    private static CommandTree commands(Machine machine) {
        List<CommandTree> commands =
                new ArrayList<>(
                        CommandTree.leaves(
                                new Up(machine),
                                new JoinNetwork(machine),
                                new Endorse(machine),
                                new Plan(machine),
                                new Status(machine),
                                new ShowConsole(machine),
                                new Upgrade(machine),
                                new Promote(machine),
                                new Rollback(machine),
                                new Recover(machine),
                                new Logs(machine),
                                new Kill(machine),
                                new Stop(machine),
                                new Start(machine)));
        commands.add(
                new CommandTree(
                        "node",
                        () -> new CommandLine(new NodeTool(machine)).setStopAtPositional(true),
                        List.of()));
        commands.addAll(
                CommandTree.leaves(
                        new Down(machine),
                        new ListNetworks(machine),
                        new Faucet(machine),
                        new Compose(machine),
                        new Load(machine)));
        commands.add(
                CommandTree.of(
                        new ImageCommand(),
                        CommandTree.leaves(
                                new ImageBuildCommand(machine), new ImageList(machine))));
        commands.addAll(CommandTree.leaves(new Supervise(machine)));
        return CommandTree.of(new TimenetCommand(), commands);
    }

    private static CommandLine configure(CommandLine program, Machine machine) {
        program.getCommandSpec().usageMessage().footer(FOOTER);
        return program.setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(new FailureHandler(machine.terminal()));
    }
}

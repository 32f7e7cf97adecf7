package io.timecoin.timenet.command;

import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.Version;
import io.timecoin.cli.machine.Machine;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command that holds all others. */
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
    /** Of the help of this command alone, so it is set when all others are there. */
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
     * The whole command line, working with this machine.
     *
     * @param others commands that are not of this package
     */
    public static CommandLine commandLine(Machine machine, CommandLine... others) {
        CommandLine program =
                new CommandLine(new TimenetCommand())
                        .addSubcommand(new Up(machine))
                        .addSubcommand(new JoinNetwork(machine))
                        .addSubcommand(new Endorse(machine))
                        .addSubcommand(new Plan(machine))
                        .addSubcommand(new Status(machine))
                        .addSubcommand(new ShowConsole(machine))
                        .addSubcommand(new Upgrade(machine))
                        .addSubcommand(new Rollback(machine))
                        .addSubcommand(new Recover(machine))
                        .addSubcommand(new Logs(machine))
                        .addSubcommand(new Kill(machine))
                        .addSubcommand(new Stop(machine))
                        .addSubcommand(new Start(machine))
                        .addSubcommand(
                                new CommandLine(new NodeTool(machine)).setStopAtPositional(true))
                        .addSubcommand(new Down(machine))
                        .addSubcommand(new ListNetworks(machine))
                        .addSubcommand(new Faucet(machine))
                        .addSubcommand(new Compose(machine))
                        .addSubcommand(new Load(machine))
                        .addSubcommand(
                                new CommandLine(new ImageCommand())
                                        .addSubcommand(new ImageBuildCommand(machine))
                                        .addSubcommand(new ImageList(machine)))
                        .addSubcommand(new Supervise(machine));
        Stream.of(others).forEach(program::addSubcommand);
        program.getCommandSpec().usageMessage().footer(FOOTER);
        return program.setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(new FailureHandler(machine.terminal()));
    }
}

package io.timecoin.timenet.command;

import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.CommandTree;
import io.timecoin.cli.HelpPage;
import io.timecoin.cli.HelpPage.Entry;
import io.timecoin.cli.HelpPage.Task;
import io.timecoin.cli.UsageErrors;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.image.ImageBuildCommand;
import io.timecoin.timenet.command.image.ImageCommand;
import io.timecoin.timenet.command.image.ImageList;
import io.timecoin.timenet.command.node.Kill;
import io.timecoin.timenet.command.node.Logs;
import io.timecoin.timenet.command.node.NodeTool;
import io.timecoin.timenet.command.node.Start;
import io.timecoin.timenet.command.node.Stop;
import io.timecoin.timenet.command.plan.Plan;
import io.timecoin.timenet.command.rollout.Pause;
import io.timecoin.timenet.command.rollout.Promote;
import io.timecoin.timenet.command.rollout.Resume;
import io.timecoin.timenet.command.rollout.Rollback;
import io.timecoin.timenet.command.rollout.ShowHistory;
import io.timecoin.timenet.command.rollout.Upgrade;
import io.timecoin.timenet.command.rollout.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        "timenet test [--slow | --all | --changed [COMMIT] | MODULE] builds and tests a checkout.",
        "timenet sim [--seed N] [--scenario S] [--minutes M] [--trace] runs the simulator.",
        "timenet bench runs benchmarks, on this machine or on Kubernetes.",
        "timenet release builds packages, images and Kubernetes manifests.",
        "Networks are kept in $XDG_STATE_HOME/timenet, images in $XDG_DATA_HOME/timenet.",
    };

    /** What {@code timenet --help} prints. The launcher runs the commands of a checkout. */
    public static final HelpPage HELP =
            new HelpPage(
                    List.of(
                            new Entry("up [FILE]", "Creates, updates or resumes a network"),
                            new Entry("status [NAME]", "Shows its masternodes and what is unhealthy"),
                            new Entry("upgrade IMAGE", "Rolls out another image in gated waves"),
                            new Entry("down [NAME]", "Stops it, and keeps its keys and chain")),
                    List.of(
                            new Task("Change", "plan", "pause", "resume", "promote", "rollback", "wait", "image"),
                            new Task("Inspect", "ls", "history", "console", "logs", "report"),
                            new Task("Share a chain", "join", "endorse"),
                            new Task("Repair", "start", "node", "recover", "restore"),
                            new Task("Test", "faucet", "load", "stop", "kill", "check", "compose"),
                            new Task("In a checkout", "test", "sim", "bench", "release")),
                    List.of(
                            "timenet up",
                            "timenet upgrade time-node:1.8.1",
                            "timenet up --on kind -f manifests/networks/testnet.yaml"));

    /** Words from other tools, and the commands that do their job. */
    private static final Map<String, String> HABITS =
            Map.ofEntries(
                    Map.entry("apply", "up FILE"),
                    Map.entry("create", "up FILE"),
                    Map.entry("scale", "up FILE"),
                    Map.entry("diff", "plan FILE"),
                    Map.entry("get", "status"),
                    Map.entry("describe", "status"),
                    Map.entry("list", "ls"),
                    Map.entry("ps", "status"),
                    Map.entry("images", "image ls"),
                    Map.entry("image list", "image ls"),
                    Map.entry("update", "upgrade IMAGE"),
                    Map.entry("unpause", "resume"),
                    Map.entry("rollout", "--help"),
                    Map.entry("undo", "rollback"),
                    Map.entry("abort", "rollback"),
                    Map.entry("restart", "kill NODE"),
                    Map.entry("delete", "down --help"),
                    Map.entry("destroy", "down --help"),
                    Map.entry("backup", "node NODE backup DIR"),
                    Map.entry("archive", "node NODE archive DIR"),
                    Map.entry("inspect", "node NODE inspect"));

    private TimenetCommand() {}

    /**
     * Builds the complete command tree.
     *
     * @param others additional subcommands from other modules
     */
    public static CommandLine commandLine(CliContext context, CommandLine... others) {
        CommandTree tree = commands(context);
        CommandLine program = tree.commandLine(List.of());
        Stream.of(others).forEach(program::addSubcommand);
        return configure(program, tree, context);
    }

    /** Builds only the part of the command tree that these arguments need. */
    public static CommandLine commandLine(CliContext context, List<String> arguments) {
        CommandTree tree = commands(context);
        return configure(tree.commandLine(arguments), tree, context);
    }

    private static CommandTree commands(CliContext context) {
        List<CommandTree> commands =
                new ArrayList<>(
                        CommandTree.leaves(
                                new Up(context),
                                new JoinNetwork(context),
                                new Endorse(context),
                                new Plan(context),
                                new Status(context),
                                new ShowConsole(context),
                                new Upgrade(context),
                                new Pause(context),
                                new Resume(context),
                                new Promote(context),
                                new Rollback(context),
                                new Wait(context),
                                new ShowHistory(context),
                                new Recover(context),
                                new RestoreNetwork(context),
                                new Logs(context),
                                new WriteReport(context),
                                new Kill(context),
                                new Stop(context),
                                new Start(context)));
        commands.add(
                new CommandTree(
                        "node", () -> new CommandLine(new NodeTool(context)).setStopAtPositional(true), List.of()));
        commands.addAll(
                CommandTree.leaves(
                        new Down(context),
                        new ListNetworks(context),
                        new Faucet(context),
                        new Compose(context),
                        new Load(context),
                        new Check(context)));
        commands.add(
                CommandTree.of(
                        new ImageCommand(),
                        CommandTree.leaves(new ImageBuildCommand(context), new ImageList(context))));
        commands.addAll(CommandTree.leaves(new Supervise(context)));
        return CommandTree.of(new TimenetCommand(), commands);
    }

    private static CommandLine configure(CommandLine program, CommandTree tree, CliContext context) {
        program.getCommandSpec().usageMessage().footer(FOOTER);
        return program.setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(new UsageErrors(context.terminal(), tree, HABITS))
                .setExecutionExceptionHandler(new FailureHandler(context));
    }
}

package io.timecoin.timecli;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.ApiMethod;
import io.timecoin.api.OpenRpc;
import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.CommandTree;
import io.timecoin.cli.HelpPage;
import io.timecoin.cli.UsageErrors;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.finality.FinalityCommand;
import io.timecoin.timecli.method.MethodCommand;
import io.timecoin.timecli.wallet.WalletCommand;
import io.timecoin.timecli.wallet.masternode.MasternodeCommand;
import io.timecoin.timecli.wallet.payment.RequestPayment;
import io.timecoin.timecli.wallet.payment.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Defines the root command of {@code time-cli}. */
@Command(
        name = "time-cli",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Manages a TIME Coin wallet and calls the JSON-RPC methods of a node.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:rejected by the node or the network",
            "2:invalid input; nothing was sent",
            "3:no such node, wallet, block or transaction",
            "4:the payment is pending: do not pay again; wallet resend completes it",
            CheckedOutput.EXIT_CODE_HELP,
        })
public final class TimeCliCommand {
    static final HelpPage HELP =
            new HelpPage(
                    List.of(
                            new HelpPage.Entry("wallet create", "Creates a wallet and shows its recovery phrase"),
                            new HelpPage.Entry("wallet balance", "Shows what the wallet holds"),
                            new HelpPage.Entry("send ADDRESS AMOUNT", "Pays, and waits until the payment is final"),
                            new HelpPage.Entry("request AMOUNT", "Prints a link and a QR code to be paid with")),
                    List.of(
                            new HelpPage.Task(
                                    "Follow payments",
                                    "wallet history",
                                    "wallet deposits",
                                    "wallet pending",
                                    "wallet resend",
                                    "finality"),
                            new HelpPage.Task(
                                    "Keep a wallet",
                                    "wallet new-address",
                                    "wallet words",
                                    "wallet restore",
                                    "wallet import",
                                    "wallet merge"),
                            new HelpPage.Task(
                                    "Run a masternode", "masternode join", "masternode leave", "masternode-list"),
                            new HelpPage.Task(
                                    "Ask a node",
                                    "get-blockchain-info",
                                    "get-block",
                                    "get-transaction",
                                    "get-balance",
                                    "get-peer-info",
                                    "get-rules",
                                    "get-join-line")),
                    List.of(
                            "time-cli wallet create",
                            "time-cli send TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b 12.5",
                            "time-cli wallet history -o csv --from 2026-01-01"));

    /** The words that people know from other wallets, with the commands that do the job here. */
    private static final Map<String, String> HABITS =
            Map.of(
                    "balance", "wallet balance",
                    "pay", "send ADDRESS AMOUNT",
                    "wallet pay", "send ADDRESS AMOUNT",
                    "receive", "request AMOUNT",
                    "getnewaddress", "wallet new-address",
                    "createwallet", "wallet create",
                    "listtransactions", "wallet history",
                    "wallet backup", "wallet words",
                    "wallet consolidate", "wallet merge");

    private TimeCliCommand() {}

    /** Builds the parser with all subcommands. */
    public static CommandLine commandLine(CliContext context) {
        return commandLine(context, List.of());
    }

    /** Builds only the part of the parser that these arguments need. */
    static CommandLine commandLine(CliContext context, List<String> arguments) {
        return tree(context, arguments)
                .commandLine(arguments)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((error, typed) ->
                        new UsageErrors(context.terminal(), tree(context, List.of()), HABITS)
                                .handleParseException(error, typed));
    }

    /**
     * Leaves out the JSON-RPC commands if the arguments start with another one, because parsing their document is slow.
     */
    private static CommandTree tree(CliContext context, List<String> arguments) {
        List<CommandTree> commands = new ArrayList<>();
        commands.add(WalletCommand.tree(context));
        commands.addAll(
                CommandTree.leaves(new Send(context), new RequestPayment(context), new FinalityCommand(context)));
        commands.add(MasternodeCommand.tree(context));
        if (arguments.isEmpty() || commands.stream().noneMatch(one -> one.name().equals(arguments.getFirst()))) {
            commands.addAll(methodCommands(context));
        }
        return CommandTree.of(new TimeCliCommand(), commands);
    }

    private static List<CommandTree> methodCommands(CliContext context) {
        List<CommandTree> commands = new ArrayList<>();
        OpenRpc document = OpenRpc.read();
        JsonNode schemas = document.document().at("/components/schemas");
        for (ApiMethod method : document.methods()) {
            method.command()
                    .map(name -> new CommandTree(name, () -> MethodCommand.of(context, method, schemas), List.of()))
                    .ifPresent(commands::add);
        }
        return commands;
    }
}

package io.timecoin.timecli.wallet.masternode;

import io.timecoin.cli.CommandTree;
import io.timecoin.cli.context.CliContext;
import picocli.CommandLine.Command;

/** Groups the commands that register and deregister masternodes. */
@Command(
        name = "masternode",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Registers and deregisters masternodes, if the chain admits them.")
public final class MasternodeCommand {
    private MasternodeCommand() {}

    public static CommandTree tree(CliContext context) {
        return CommandTree.of(new MasternodeCommand(), CommandTree.leaves(new Join(context), new Leave(context)));
    }
}

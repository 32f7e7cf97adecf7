package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandTree;
import io.timecoin.cli.machine.Machine;
import picocli.CommandLine.Command;

/** Groups the commands that register and deregister masternodes. */
@Command(
        name = "masternode",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Registers and deregisters masternodes, if the chain admits them.")
public final class MasternodeCommand {
    private MasternodeCommand() {}

    public static CommandTree tree(Machine machine) {
        return CommandTree.of(
                new MasternodeCommand(), CommandTree.leaves(new Join(machine), new Leave(machine)));
    }
}

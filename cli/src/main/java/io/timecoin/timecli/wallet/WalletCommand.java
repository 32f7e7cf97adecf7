package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandTree;
import io.timecoin.cli.machine.Machine;
import picocli.CommandLine.Command;

/** Groups the commands that manage the wallet. */
@Command(
        name = "wallet",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Creates, inspects and restores a wallet.")
public final class WalletCommand {
    private WalletCommand() {}

    public static CommandTree tree(Machine machine) {
        return CommandTree.of(
                new WalletCommand(),
                CommandTree.leaves(
                        new Create(machine),
                        new Restore(machine),
                        new Rescan(machine),
                        new ChangePassphrase(machine),
                        new ImportKey(machine),
                        new Addresses(machine),
                        new NewAddress(machine),
                        new Label(machine),
                        new Watch(machine),
                        new MnemonicDisplay(machine),
                        new Balance(machine),
                        new History(machine),
                        new Deposits(machine),
                        new Pending(machine),
                        new Resend(machine),
                        new Forget(machine)));
    }
}

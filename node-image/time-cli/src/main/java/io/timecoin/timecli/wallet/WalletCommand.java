package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandTree;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.wallet.history.History;
import io.timecoin.timecli.wallet.payment.Merge;
import picocli.CommandLine.Command;

/** Groups the commands that manage the wallet. */
@Command(
        name = "wallet",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Creates, inspects and restores a wallet.")
public final class WalletCommand {
    private WalletCommand() {}

    public static CommandTree tree(CliContext context) {
        return CommandTree.of(
                new WalletCommand(),
                CommandTree.leaves(
                        new Create(context),
                        new Restore(context),
                        new Rescan(context),
                        new ChangePassphrase(context),
                        new ImportKey(context),
                        new Addresses(context),
                        new NewAddress(context),
                        new Label(context),
                        new Watch(context),
                        new MnemonicDisplay(context),
                        new Balance(context),
                        new Merge(context),
                        new History(context),
                        new Deposits(context),
                        new Pending(context),
                        new Resend(context),
                        new Forget(context),
                        new ForgetIds(context),
                        new MarkReconciled(context)));
    }
}

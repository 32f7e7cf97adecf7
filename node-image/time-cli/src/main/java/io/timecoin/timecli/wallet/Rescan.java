package io.timecoin.timecli.wallet;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Plural;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.session.GapOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.WalletNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Scans for used addresses beyond those that the wallet has derived. */
@Command(
        name = "rescan",
        description =
                "Looks for paid addresses of the recovery phrase beyond those that the wallet has, and adds them. Run it on a wallet file that comes from a backup.")
final class Rescan extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final GapOption gap = new GapOption();

    Rescan(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node)) {
            online.sync().require();
            int before = online.wallet().derived();
            int count = online.scan().count(online.wallet(), gap.addresses());
            beforeSaving();
            online.file()
                    .update(content ->
                            content.withDerived(count).withReconciliation(content.reconciliation().restored()));
            context.terminal().printErr(Plural.of(count - before, "more address") + " found");
            warnIfPruned(online.node(), context.terminal());
        }
        return ExitCode.OK.number();
    }

    static void warnIfPruned(WalletNode node, Terminal terminal) throws NodeException, InterruptedException {
        if (node.isPruned()) {
            terminal.printErr(
                    "warning: this node has pruned old blocks, so history is missing, and addresses that were emptied count as unused."
                            + " Before you hand out new ones, run time-cli wallet rescan --rpc-url URL with a node that keeps all blocks");
        }
    }
}

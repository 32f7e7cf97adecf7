package io.timecoin.timecli.wallet;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the doubt about payments that the chain does not identify. */
@Command(
        name = "mark-reconciled",
        description =
                "Declares that your books list every payment that is in a block by now. send --id then no longer stops"
                        + " for a payment that it cannot identify, or for pruned blocks. If you repeat the id of such a"
                        + " payment, it pays again.")
final class MarkReconciled extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();

    MarkReconciled(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node)) {
            online.sync().require();
            long height = online.node().height();
            beforeSaving();
            online.file().update(content -> content.withReconciliation(content.reconciliation().through(height)));
            context.terminal().printErr("the payments up to block " + height + " count as reconciled");
        }
        return ExitCode.OK.number();
    }
}

package io.timecoin.timecli.wallet;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Scans for used addresses beyond those that the wallet has derived. */
@Command(
        name = "rescan",
        description =
                "Looks for paid addresses of the recovery phrase beyond those that the wallet has, and adds them.")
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
            online.file().update(content -> content.withDerived(count));
            context.terminal().printErr((count - before) + " more addresses found");
        }
        return ExitCode.OK.number();
    }
}

package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Plural;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.WalletFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes room for new payment IDs. */
@Command(
        name = "forget-ids",
        description =
                "Forgets the oldest ids of send --id, to make room for new ones. If a forgotten id is repeated, only"
                        + " a node that still has its block can show that it is paid. Payments that are pending or only partly paid keep their ids.")
final class ForgetIds extends WalletSubcommand {
    @Option(
            names = "--keep",
            required = true,
            paramLabel = "NUMBER",
            description = "How many of the newest ids to keep.")
    private int keep;

    ForgetIds(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        if (keep < 0) {
            throw CommandException.badInput("--keep must be 0 or more");
        }
        try (WalletFile file = wallet.open(context)) {
            int before = file.wallet().orders().size();
            beforeSaving();
            int after = file.update(content -> content.withNewestIds(keep)).orders().size();
            context.terminal().printErr("forgot " + Plural.of(before - after, "payment id"));
        }
        return ExitCode.OK.number();
    }
}

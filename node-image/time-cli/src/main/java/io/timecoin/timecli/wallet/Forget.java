package io.timecoin.timecli.wallet;

import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.Outbox;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Abandons a pending transaction, which releases its coins. */
@Command(
        name = "forget",
        description =
                "Forgets a pending transaction, so that its coins and its --id can be used again. A node"
                        + " that sees a quorum must show that it does not have the transaction, and that its coins are"
                        + " free. The next payment spends one of them, so that the payee cannot collect both.")
final class Forget extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();

    @Option(
            names = "--force",
            description =
                    "Does not ask a node. If any node has the transaction, its coins may freeze, or it may still be paid.")
    private boolean force;

    @Parameters(paramLabel = "TXID", description = "The transaction ID.")
    private String txid = "";

    Forget(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Hash id = InputParser.transactionId(txid);
        try (WalletFile file = wallet.open(context)) {
            PendingSpend spend =
                    file.wallet()
                            .pending(id)
                            .orElseThrow(() -> CommandException.notFound("the wallet has no pending spend " + txid));
            beforeSaving("time-cli wallet pending lists the transaction if it was not");
            if (force) {
                Outbox.forgetUnchecked(file, spend);
            } else {
                forgetIfUnknown(file, spend);
            }
        }
        return ExitCode.OK.number();
    }

    private void forgetIfUnknown(WalletFile file, PendingSpend spend) throws IOException, InterruptedException {
        try (OnlineWallet online = OnlineWallet.connect(context, file, node)) {
            online.sync().require();
            online.outbox().forget(spend);
        } catch (WalletException e) {
            throw CommandException.failed(
                    e.getMessage()
                            + (e.reason() == WalletException.Reason.IN_USE ? "; --force forgets it anyway" : ""));
        } catch (RpcException | NodeException | CommandException e) {
            throw CommandException.notFound(
                    "%s was not forgotten, because no node can say whether it is paid: %s. --force forgets it unchecked"
                            .formatted(txid, e.getMessage()));
        }
    }
}

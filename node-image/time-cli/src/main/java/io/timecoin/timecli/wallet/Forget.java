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
import io.timecoin.wallet.PendingSpend;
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
                "Forgets a pending transaction, so that its coins and its --id can be used again. Only"
                        + " for one that no node can have: otherwise its coins may freeze, or it may be paid"
                        + " twice. If a node answers, it must show that the coins are unspent.")
final class Forget extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();

    @Option(names = "--force", description = "Does not ask a node whether the transaction may have been paid.")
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
            if (!force && mayBePaid(file, spend)) {
                throw CommandException.failed(
                        "the node does not have the coins of "
                                + txid
                                + ", so it may be paid, and a retry would pay twice. Settle it with time-cli wallet resend --rpc-url URL, on a node"
                                + " that keeps all blocks; --force forgets it anyway");
            }
            beforeSaving("time-cli wallet pending lists the transaction if it was not");
            file.update(content -> content.withoutFailed(id));
        }
        return ExitCode.OK.number();
    }

    private boolean mayBePaid(WalletFile file, PendingSpend spend) throws IOException, InterruptedException {
        try (OnlineWallet online = OnlineWallet.connect(context, file, node)) {
            online.sync().check();
            return !online.outbox().isUnspent(spend);
        } catch (RpcException | NodeException | CommandException e) {
            context.terminal().printErr("warning: not checked against the chain, so it may be paid: " + e.getMessage());
            return false;
        }
    }
}

package io.timecoin.timecli.wallet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.HeldPayments;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletFile;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the signed transactions that are not known to be final. */
@Command(
        name = "pending",
        description =
                "Lists payments that are signed but not final, also by another copy of the wallet; their coins are reserved. "
                        + "Without a node, the list may include payments that are final by now.")
final class Pending extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();

    Pending(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            List<HeldPayments.Held> others = askNode(file);
            Map<Hash, String> ids = new HashMap<>();
            file.wallet()
                    .orders()
                    .forEach(order -> order.id().ifPresent(id -> order.txids().forEach(txid -> ids.put(txid, id))));
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            for (PendingSpend spend : file.wallet().pending()) {
                describe(spend, list.addObject()).put("id", ids.get(spend.txid()));
            }
            for (HeldPayments.Held held : others) {
                held.spend()
                        .ifPresentOrElse(
                                spend -> describe(spend, list.addObject()).putNull("id"),
                                () ->
                                        context.terminal()
                                                .printErr(
                                                        held.txid()
                                                                + " holds coins of this wallet too, but the node does not return it"));
            }
            output.print(context.terminal(), list);
        }
        return ExitCode.OK.number();
    }

    /** Drops the transactions that are final or have failed, and returns those of other copies, if a node answers. */
    private List<HeldPayments.Held> askNode(WalletFile file) throws Exception {
        try (OnlineWallet online = OnlineWallet.connect(context, file, node)) {
            online.sync().await(Duration.ZERO);
            online.settle();
            online.discoverAllAddresses(AddressScan.GAP);
            Wallet content = file.wallet();
            return HeldPayments.of(
                    online.node(), content, content.keys().keySet(), context.clock().instant(), online.progress());
        } catch (RpcException | NodeException | CommandException e) {
            context.terminal()
                    .printErr(
                            "the list may include payments that are already final, and lack those of other copies of the wallet: "
                                    + e.getMessage());
            return List.of();
        }
    }

    private static ObjectNode describe(PendingSpend spend, ObjectNode row) {
        TxOutput first = spend.transaction().outputs().getFirst();
        return row.put("txid", spend.txid().toHex())
                .put("amount", Amounts.decimal(first.value()))
                .put("to", first.scriptPubkey().toUtf8())
                .put("signed_at", Instant.ofEpochSecond(spend.signedAt()).toString());
    }
}

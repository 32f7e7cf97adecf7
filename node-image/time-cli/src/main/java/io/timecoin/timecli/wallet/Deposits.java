package io.timecoin.timecli.wallet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.NodeSync;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.DepositCursor;
import io.timecoin.wallet.DepositFeed;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists incoming payments for programs that must credit each exactly once. */
@Command(
        name = "deposits",
        description =
                "Lists the payments that others made to this wallet and that are in blocks, oldest first,"
                        + " one a line: CURSOR TXID:VOUT ADDRESS AMOUNT.")
final class Deposits extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();
    @Mixin private final GapOption gap = new GapOption();

    @Option(
            names = "--after",
            paramLabel = "CURSOR",
            description =
                    "List only deposits after this cursor; a cursor that a rewind has dropped is rejected. Default: from the first block.")
    private String after = "";

    @Option(
            names = "--watched",
            description = "For the watched addresses instead of the wallet's own.")
    private boolean watched;

    Deposits(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Optional<DepositCursor> start =
                after.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                CommandException.validate(
                                        "--after: ", () -> DepositCursor.parse(after)));
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node)) {
            online.sync().await(NodeSync.DEFAULT_TIMEOUT);
            DepositFeed feed = new DepositFeed(online.node());
            DepositFeed.Page page =
                    watched
                            ? feed.ofAddresses(watchedAddresses(online), start)
                            : feed.ofWallet(online.file(), online.scan(), gap.addresses(), start);
            print(page);
            for (Coin coin : page.collateral()) {
                context.terminal()
                        .printErr(
                                "%s is left out: its %s TIME for %s are the collateral of a masternode, and not spendable"
                                        .formatted(
                                                coin.outpoint(),
                                                Amounts.text(coin.value()),
                                                coin.owner()));
            }
        }
        return ExitCode.OK.number();
    }

    private static Set<Address> watchedAddresses(OnlineWallet online) {
        Set<Address> addresses = Set.copyOf(online.wallet().book().watched());
        if (addresses.isEmpty()) {
            throw CommandException.badInput(
                    "the wallet watches no address; add one with time-cli wallet watch");
        }
        return addresses;
    }

    private void print(DepositFeed.Page page) {
        if (output.isText()) {
            page.deposits().stream().map(Deposits::line).forEach(context.terminal()::print);
            return;
        }
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("cursor", page.cursor().toString());
        ArrayNode list = json.putArray("deposits");
        for (DepositFeed.Deposit deposit : page.deposits()) {
            list.addObject()
                    .put("cursor", deposit.cursor().toString())
                    .put("outpoint", deposit.coin().outpoint().toString())
                    .put("address", deposit.coin().owner().toString())
                    .put("amount", Amounts.decimal(deposit.coin().value()));
        }
        output.print(context.terminal(), json);
    }

    private static String line(DepositFeed.Deposit deposit) {
        Coin coin = deposit.coin();
        return "%s %s %s %s"
                .formatted(
                        deposit.cursor(),
                        coin.outpoint(),
                        coin.owner(),
                        Amounts.text(coin.value()));
    }
}

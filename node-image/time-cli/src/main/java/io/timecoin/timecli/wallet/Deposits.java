package io.timecoin.timecli.wallet;

import io.timecoin.api.Amounts;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.GapOption;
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

    @Option(names = "--watched", description = "For the watched addresses instead of the wallet's own.")
    private boolean watched;

    Deposits(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Optional<DepositCursor> start =
                after.isEmpty()
                        ? Optional.empty()
                        : Optional.of(CommandException.validate("--after: ", () -> DepositCursor.parse(after)));
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node)) {
            online.sync().await(NodeSync.DEFAULT_TIMEOUT);
            Set<Address> owners =
                    watched
                            ? watchedAddresses(online)
                            : DepositFeed.addressesOf(online.file(), online.scan(), gap.addresses());
            online.keepUp();
            // The listing may be long, and a withdrawal need not wait for it.
            online.file().close();
            DepositFeed.Reader printer =
                    output.isText()
                            ? (page, _) ->
                                    page.deposits().stream().map(Deposits::line).forEach(context.terminal()::print)
                            : new DepositsJson(context.terminal());
            new DepositFeed(online.node())
                    .read(
                            owners,
                            start,
                            (page, isLast) -> {
                                printer.read(page, isLast);
                                page.collateral().forEach(this::reportCollateral);
                                if (!isLast) {
                                    online.progress()
                                            .accept("reading the deposits: at block " + page.cursor().height());
                                }
                            });
        }
        return ExitCode.OK.number();
    }

    private static Set<Address> watchedAddresses(OnlineWallet online) {
        Set<Address> addresses = Set.copyOf(online.wallet().book().watched());
        if (addresses.isEmpty()) {
            throw CommandException.badInput("the wallet watches no address; add one with time-cli wallet watch");
        }
        return addresses;
    }

    private void reportCollateral(Coin coin) {
        context.terminal()
                .printErr(
                        "%s is left out: its %s TIME for %s are the collateral of a masternode, and not spendable"
                                .formatted(coin.outpoint(), Amounts.text(coin.value()), coin.owner()));
    }

    private static String line(DepositFeed.Deposit deposit) {
        Coin coin = deposit.coin();
        return "%s %s %s %s".formatted(deposit.cursor(), coin.outpoint(), coin.owner(), Amounts.text(coin.value()));
    }
}

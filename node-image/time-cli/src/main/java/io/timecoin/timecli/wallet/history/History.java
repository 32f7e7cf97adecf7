package io.timecoin.timecli.wallet.history;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.session.GapOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.TimeRange;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.Wallet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the wallet's incoming and outgoing payments. */
@Command(
        name = "history",
        description = "Lists payments, newest first, with time, amount, fee, counterparty and finality.")
public final class History extends WalletSubcommand {
    private static final int DEFAULT_ROWS = 50;

    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final GapOption gap = new GapOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "text, json, or csv for a spreadsheet.")
    private HistoryPrinter.Form form = HistoryPrinter.Form.TEXT;

    @Option(
            names = "--limit",
            paramLabel = "NUMBER",
            description = "The maximum number of rows. Default: " + DEFAULT_ROWS + ", and all of them for csv.")
    private Optional<Integer> limit = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "DATE",
            description = "From this day on (2026-01-31, in UTC), or this time (2026-01-31T12:00:00Z).")
    private Optional<String> from = Optional.empty();

    @Option(names = "--to", paramLabel = "DATE", description = "Up to and including this day or time.")
    private Optional<String> to = Optional.empty();

    @Option(names = "--watched", description = "List the watch-only addresses instead of the wallet's own.")
    private boolean watched;

    public History(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        int rows = limit.orElse(form == HistoryPrinter.Form.CSV ? Integer.MAX_VALUE : DEFAULT_ROWS);
        if (rows < 1) {
            throw CommandException.badInput("--limit must be 1 or more");
        }
        TimeRange period = TimeRange.parse(from, to);
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node)) {
            online.sync().check();
            online.discoverAllAddresses(gap.addresses());
            Wallet content = online.wallet();
            Set<Address> own = watched ? Set.copyOf(content.book().watched()) : content.keys().keySet();
            List<PendingSpend> signed = watched ? List.of() : content.pending();
            HistoryReader movements = new HistoryReader(online, own, online.balances(own, signed).unspendable());
            HistoryPrinter printer = new HistoryPrinter(context.terminal(), form, content.book());
            boolean isCut = movements.read(signed, period, rows, printer::print);
            printer.finish();
            if (isCut && limit.isEmpty()) {
                context.terminal()
                        .printErr("these are the newest " + rows + " rows; --limit shows more, and -o csv all");
            }
            if (movements.missingBelow() > 0) {
                context.terminal()
                        .printErr(
                                "this node has pruned the blocks below "
                                        + movements.missingBelow()
                                        + ", so older rows may be missing or lack amounts; ask one that keeps all blocks");
            }
        }
        return ExitCode.OK.number();
    }
}

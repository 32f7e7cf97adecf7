package io.timecoin.timecli.wallet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.GapOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Holdings;
import io.timecoin.wallet.WalletBalance;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the wallet's balance. */
@Command(
        name = "balance",
        description = "Shows what the wallet holds: in total, and what is spendable, pending, locked or frozen.")
final class Balance extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final GapOption gap = new GapOption();
    @Mixin private final OutputOption output = new OutputOption();

    Balance(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node)) {
            boolean synced = online.sync().check();
            online.discoverAllAddresses(gap.addresses());
            WalletBalance balances = online.account().balances();
            Holdings holdings = balances.unspendable();
            ObjectNode result = JsonNodeFactory.instance.objectNode();
            if (output.isForPerson(context.terminal())) {
                result.put("wallet", wallet.file(context).toString());
            }
            result.put("balance", Amounts.decimal(balances.total()));
            for (Holdings.State state : Holdings.State.values()) {
                if (!output.isText() || state == Holdings.State.SPENDABLE || !holdings.coins(state).isEmpty()) {
                    result.put(name(state), Amounts.decimal(balances.sum(state)));
                }
            }
            result.put("coins", balances.coins());
            List<Address> watched = online.wallet().book().watched();
            if (!watched.isEmpty()) {
                result.put("watched", Amounts.decimal(online.balances(watched, List.of()).total()));
            }
            ArrayNode causes = causes(holdings);
            if (!output.isText() || !causes.isEmpty()) {
                result.set("unspendable", causes);
            }
            if (!output.isText()) {
                result.put("complete", synced);
            }
            output.print(context.terminal(), result);
        }
        return ExitCode.OK.number();
    }

    /** Groups the unspendable coins by cause, one row each. */
    private ArrayNode causes(Holdings holdings) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        holdings.entries().stream()
                .collect(Collectors.groupingBy(Holdings.Entry::cause, TreeMap::new, Collectors.toList()))
                .forEach((cause, entries) -> {
                    ObjectNode row =
                            rows.addObject()
                                    .put("state", name(entries.getFirst().state()))
                                    .put(
                                            "amount",
                                            Amounts.decimal(
                                                    entries.stream().mapToLong(entry -> entry.coin().value()).sum()))
                                    .put("cause", cause);
                    entries.getFirst()
                            .freeAt()
                            .filter(_ -> !output.isText())
                            .ifPresent(time -> row.put("free_at", time.toString()));
                });
        return rows;
    }

    private static String name(Holdings.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}

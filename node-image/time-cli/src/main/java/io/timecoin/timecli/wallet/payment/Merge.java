package io.timecoin.timecli.wallet.payment;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.Plural;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Account;
import io.timecoin.wallet.CoinMerge;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.PaymentPlan;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.SpendOutcome;
import io.timecoin.wallet.Spending;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Merges the wallet's coins, so that later payments need few of them. */
@Command(
        name = "merge",
        description =
                "Merges the spendable coins of each address into one coin, 500 coins at a time. It is safe to interrupt, and"
                        + " running it again continues the merge. --max-fee limits the sum of all fees.")
public final class Merge extends WalletSubcommand {
    /** A step may have to wait this many block intervals, each of which has limited space for its low fee rate. */
    private static final int INTERVALS_TO_WAIT = 2;

    /** Ample for a transaction that the network accepts; finality takes milliseconds. */
    private static final Duration LAST_STEP_WAIT = Duration.ofSeconds(2);

    private static final String CONTINUE = "To continue, run the same command again";

    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();
    @Mixin private final SpendOptions spending = new SpendOptions();

    @Option(
            names = "--to",
            paramLabel = "ADDRESS",
            description =
                    "Merges the coins of all addresses at this one of the wallet. Coins that change their address cost 0.1 %%.")
    private Optional<String> to = Optional.empty();

    /** Why the merge has ended early, if it has. */
    private Optional<Stop> stop = Optional.empty();

    /** The fee that the user was shown, in units of 10^-8 TIME. */
    private Optional<Long> confirmedFee = Optional.empty();

    private record Stop(ExitCode code, String reason) {}

    public Merge(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Optional<Address> target = to.map(InputParser::address);
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node, spending.givenTimeout())) {
            online.sync().await(spending.timeout());
            if (!spending.isDryRun()) {
                online.settle();
            }
            online.discoverUsedAddresses(0);
            Account account = online.account();
            account.shareWhileMerging(spending.givenTimeout());
            Map<Hash, SpendOutcome> earlier = spending.isDryRun() ? Map.of() : completeLastStep(online, account);
            if (!approve(account, target)) {
                return ExitCode.OK.number();
            }
            Duration interval = Duration.ofSeconds(online.genesis().blockIntervalSeconds());
            Duration timeout = spending.timeoutWith(interval.multipliedBy(INTERVALS_TO_WAIT));
            CoinMerge.Tally done = merge(online, account, target, timeout);
            if (done.transactions() == 0 && stop.isEmpty()) {
                earlier.forEach(this::note);
            }
            return report(done);
        }
    }

    /** Counting the cost lists every coin, so it is done only if somebody looks at the result. */
    private boolean approve(Account account, Optional<Address> target)
            throws WalletException, NodeException, InterruptedException, IOException {
        if (!spending.showsCost(context.terminal(), output, wallet) && !spending.limitsFee()) {
            return true;
        }
        CoinMerge.Tally cost = account.mergeCost(target);
        if (spending.showsCost(context.terminal(), output, wallet)) {
            confirmedFee = Optional.of(cost.fee());
        }
        return (cost.transactions() == 0 && !spending.isDryRun())
                || spending.approve(json(cost), cost.fee(), context.terminal(), output, wallet);
    }

    /**
     * Resubmits the step that an interrupted merge has left pending, so that its result is merged too. One that stays
     * pending may be frozen for good, so it does not hold up the other coins.
     */
    private Map<Hash, SpendOutcome> completeLastStep(OnlineWallet online, Account account) throws InterruptedException {
        Set<Address> own = Set.copyOf(account.addresses());
        List<PendingSpend> steps =
                online.wallet().pending().stream()
                        .filter(spend -> isStep(spend, own, online.wallet().network()))
                        .toList();
        context.terminal().onInterrupt("no new transaction was signed. " + CONTINUE);
        Map<Hash, SpendOutcome> outcomes =
                account.outbox().deliver(steps, Collections.min(List.of(spending.timeout(), LAST_STEP_WAIT)), false);
        outcomes.forEach((txid, outcome) -> {
            if (outcome instanceof SpendOutcome.Pending(String reason)) {
                context.terminal()
                        .printErr(
                                "warning: the coins of %s are left out, because it is pending: %s. time-cli wallet pending lists it, and time-cli wallet forget --help says when it can be dropped"
                                        .formatted(txid, reason));
            }
        });
        return outcomes;
    }

    private static boolean isStep(PendingSpend spend, Set<Address> own, NetworkType network) {
        List<TxOutput> outputs = spend.transaction().outputs();
        return outputs.size() == 1
                && OutputOwner.of(outputs.getFirst().scriptPubkey(), network)
                        .filter(own::contains)
                        .filter(owner -> Spending.output(outputs.getFirst().value(), owner).equals(outputs.getFirst()))
                        .isPresent();
    }

    private CoinMerge.Tally merge(OnlineWallet online, Account account, Optional<Address> target, Duration timeout)
            throws WalletException, NodeException, InterruptedException, IOException {
        return account.merge(
                target,
                timeout,
                (draft, before) -> {
                    stop =
                            exceededLimit(before.fee() + draft.fee())
                                    .map(limit ->
                                            new Stop(
                                                    ExitCode.FAILED,
                                                    "the next transaction would take the fees above " + limit));
                    if (stop.isPresent()) {
                        return Optional.empty();
                    }
                    online.progress().accept(describe(before) + " so far");
                    account.beforeSending(txids ->
                            context.terminal()
                                    .onInterrupt(
                                            "%s, and %s may still become final. All coins stay in this wallet. %s"
                                                    .formatted(describe(before), txids.getFirst(), CONTINUE)));
                    Map<Hash, SpendOutcome> outcome = sendStep(account, draft, timeout);
                    outcome.forEach(this::note);
                    return outcome.keySet().stream().findFirst().filter(_ -> stop.isEmpty());
                });
    }

    /** Ends the merge without a quorum, so that the steps before are still reported. */
    private Map<Hash, SpendOutcome> sendStep(Account account, PaymentPlan.Draft draft, Duration timeout)
            throws WalletException, NodeException, InterruptedException, IOException {
        try {
            return account.send(draft, timeout);
        } catch (WalletException e) {
            if (e.reason() != WalletException.Reason.UNCONFIRMED) {
                throw e;
            }
            stop = Optional.of(new Stop(ExitCode.NOT_FOUND, String.valueOf(e.getMessage())));
            return Map.of();
        }
    }

    private Optional<String> exceededLimit(long fees) {
        if (!spending.allows(fees)) {
            return Optional.of("--max-fee");
        }
        // Coins that arrive meanwhile add a little to the fee; crowded blocks multiply it.
        return confirmedFee
                .filter(fee -> fees > 2 * fee)
                .map(_ -> "twice the amount that you confirmed; --yes with --max-fee allows more");
    }

    private void note(Hash txid, SpendOutcome outcome) {
        if (!(outcome instanceof SpendOutcome.Final)) {
            stop =
                    Optional.of(
                            new Stop(
                                    SpendReport.exitCode(List.of(outcome)),
                                    txid + "  " + SpendReport.describe(outcome)));
        }
    }

    private int report(CoinMerge.Tally done) {
        Terminal terminal = context.terminal();
        if (!output.isText()) {
            output.print(terminal, json(done).put("complete", stop.isEmpty()));
        } else if (done.transactions() > 0) {
            terminal.printErr(describe(done) + "; fee " + Amounts.text(done.fee()) + " TIME");
        } else if (stop.isEmpty()) {
            terminal.printErr("there are no coins to merge");
        }
        stop.ifPresent(early ->
                terminal.printErr("time-cli: the merge is not complete: %s. %s".formatted(early.reason(), CONTINUE)));
        return stop.map(Stop::code).orElse(ExitCode.OK).number();
    }

    private static String describe(CoinMerge.Tally tally) {
        return "merged away %s in %s".formatted(coins(tally), Plural.of(tally.transactions(), "transaction"));
    }

    private static String coins(CoinMerge.Tally tally) {
        return Plural.of(tally.removed(), "coin");
    }

    private static ObjectNode json(CoinMerge.Tally tally) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("fewer_coins", tally.removed())
                .put("transactions", tally.transactions())
                .put("fee", Amounts.decimal(tally.fee()));
    }
}

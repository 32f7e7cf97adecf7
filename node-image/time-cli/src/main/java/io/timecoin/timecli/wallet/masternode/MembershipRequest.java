package io.timecoin.timecli.wallet.masternode;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputFile;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.payment.SpendOptions;
import io.timecoin.timecli.wallet.payment.SpendReport;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Account;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.Holdings;
import io.timecoin.wallet.Registration;
import io.timecoin.wallet.SpendOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class of the masternode commands, which fund and send a membership record. */
abstract class MembershipRequest extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();
    @Mixin private final SpendOptions spending = new SpendOptions();

    @Option(names = "--force", description = "Send the change even if it would leave the chain without a live quorum.")
    private boolean force;

    /**
     * Describes a registration or deregistration.
     *
     * @param summary a human-readable description
     * @param deposit collateral to spend, which deregisters its masternode
     * @param locked new collateral, in units of 10^-8 TIME
     */
    record Change(
            String summary,
            Optional<Coin> deposit,
            long locked,
            Function<Registration.Funding, List<MembershipRecord>> records) {}

    /** Decides on the change, or throws a {@link CommandException} before anything is paid. */
    interface Decision {
        /** Decides from the wallet's coins that are not spendable, among them its collateral. */
        Change decide(OnlineWallet online, Holdings held) throws RpcException, InterruptedException;
    }

    MembershipRequest(CliContext context) {
        super(context);
    }

    /** Shows the cost, signs, sends and waits. */
    int send(Decision decision) throws Exception {
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node, spending.givenTimeout())) {
            online.sync().await(spending.timeout());
            if (!spending.isDryRun()) {
                online.settle();
            }
            online.discoverUsedAddresses(0);
            Account account = online.account();
            Change change = decision.decide(online, account.balances().unspendable());
            // An imported key may be the one on the masternode's host, so it never owns collateral.
            List<Address> derived = account.addresses().subList(0, online.wallet().derived());
            Set<Address> safe = Set.copyOf(derived);
            Registration.Funding funding =
                    account.fund(
                            change.deposit(),
                            change.locked(),
                            payer -> safe.contains(payer) ? payer : derived.getFirst());
            ObjectNode amounts =
                    JsonNodeFactory.instance.objectNode().put("collateral", Amounts.decimal(funding.locked()));
            change.deposit().ifPresent(coin -> amounts.put("released", Amounts.decimal(coin.value())));
            ObjectNode cost = JsonNodeFactory.instance.objectNode().put("action", change.summary());
            cost.setAll(amounts);
            if (!spending.approve(
                    cost.put("fee", Amounts.decimal(funding.fee())),
                    funding.fee(),
                    context.terminal(),
                    output,
                    wallet)) {
                return ExitCode.OK.number();
            }
            account.beforeSending(txids ->
                    context.terminal()
                            .onInterrupt(
                                    "this does not cancel the request to %s, which may still become final as %s. time-cli wallet resend completes it, and time-cli masternode-list shows the result after the next block"
                                            .formatted(change.summary(), txids.getFirst())));
            Instant start = context.clock().instant();
            Map<Hash, SpendOutcome> outcome =
                    account.send(funding.coins(), funding.outputs(change.records().apply(funding)), spending.timeout());
            return new SpendReport(outcome, funding.fee(), Duration.between(start, context.clock().instant()))
                    .print(online, output, amounts, "; it takes effect after the block that includes it");
        }
    }

    /** Checks changes against the voters that the wallet's node sees now. */
    QuorumCheck quorum(OnlineWallet online) throws RpcException, InterruptedException {
        return new QuorumCheck(online.client().status(), force, context.terminal()::printErr);
    }

    /** Reads the masternode's private key from a file. */
    static Signer readKey(Path file) throws IOException {
        String text = InputFile.secret(file, "key");
        return CommandException.validate(file + ": ", () -> new Ed25519().signer(PrivateKeyText.parse(text)));
    }
}

package io.timecoin.timecli.wallet;

import io.timecoin.cli.context.CliContext;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.payment.SpendReport;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.SpendOutcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rebroadcasts the pending transactions. */
@Command(
        name = "resend",
        description =
                "Sends the pending transactions again, byte for byte, and waits until they are final. It also"
                        + " resends those of another copy of the wallet that hold its coins. This is always safe.")
final class Resend extends WalletSubcommand {
    private static final int DEFAULT_TIMEOUT_SECONDS = 30;

    @Mixin private final NodeOptions node = new NodeOptions();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "Longest wait for each transaction to become final. Default: "
                            + DEFAULT_TIMEOUT_SECONDS
                            + ". If given, it also limits the wait for a wallet that is in use.")
    private Optional<Integer> timeoutSeconds = Optional.empty();

    Resend(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Optional<Duration> given = timeoutSeconds.map(Duration::ofSeconds);
        Duration timeout = given.orElse(Duration.ofSeconds(DEFAULT_TIMEOUT_SECONDS));
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node, given)) {
            online.sync().await(timeout);
            Map<Hash, SpendOutcome> outcomes = new LinkedHashMap<>(online.outbox().settle());
            online.discoverAllAddresses(AddressScan.GAP);
            outcomes.putAll(online.account().resend(timeout));
            if (outcomes.isEmpty()) {
                context.terminal().printErr("no payment is pending");
            }
            outcomes.forEach((txid, outcome) -> context.terminal().print(txid + "  " + SpendReport.describe(outcome)));
            return SpendReport.exitCode(outcomes.values()).number();
        }
    }
}

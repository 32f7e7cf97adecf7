package io.timecoin.timecli.wallet;

import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Plural;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Derives new receiving addresses. */
@Command(
        name = "new-address",
        description =
                "Hands out another address, which the recovery phrase restores. If a node answers, addresses that were paid before are skipped.")
final class NewAddress extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();

    @Option(
            names = "--count",
            paramLabel = "NUMBER",
            description = "The number of addresses. Default: ${DEFAULT-VALUE}.")
    private int count = 1;

    @Option(
            names = "--beyond-gap",
            description =
                    "Allow more than "
                            + AddressScan.GAP
                            + " unused addresses in a row; a restore then needs a wider --gap.")
    private boolean beyondGap;

    @Option(names = "--offline", description = "Does not ask a node whether the addresses were paid before.")
    private boolean offline;

    NewAddress(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            requireRoom(file.wallet());
            if (!offline) {
                skipUsed(file);
                // The skipped addresses count towards the limit too.
                requireRoom(file.wallet());
            }
            int before = file.wallet().derived();
            int after = before + count;
            if (!beyondGap && after > AddressScan.GAP + 1) {
                requireWithinGap(file, after);
            }
            beforeSaving("time-cli wallet addresses lists the newest addresses last");
            file.update(content -> content.withDerived(after))
                    .addresses(before, after)
                    .forEach(address -> context.terminal().print(address.toString()));
            if (context.terminal().outFailed()) {
                context.terminal().printErr("time-cli: the addresses were added; time-cli wallet addresses lists them");
            }
        }
        return ExitCode.OK.number();
    }

    private void requireRoom(Wallet content) {
        if (count < 1 || count > Wallet.MAX_ADDRESSES - content.derived()) {
            throw CommandException.badInput(
                    "cannot add %s: a wallet has at most %d, and this one has %d"
                            .formatted(Plural.of(count, "address"), Wallet.MAX_ADDRESSES, content.derived()));
        }
    }

    private void skipUsed(WalletFile file) throws IOException, InterruptedException {
        try (OnlineWallet online = OnlineWallet.connect(context, file, node)) {
            online.sync().check();
            online.discoverUsedAddresses(count);
        } catch (RpcException | NodeException | CommandException e) {
            context.terminal()
                    .printErr(
                            "warning: not checked against the chain, so an old copy of a wallet may repeat an address: "
                                    + e.getMessage());
        }
    }

    private void requireWithinGap(WalletFile file, int after)
            throws RpcException, NodeException, InterruptedException, IOException {
        try (OnlineWallet online = OnlineWallet.connect(context, file, node)) {
            if (!online.scan().reaches(file.wallet(), after)) {
                throw CommandException.badInput(
                        "a restore would miss an address that follows "
                                + AddressScan.GAP
                                + " unused ones: use those first, or give --beyond-gap and restore with a wider --gap");
            }
        }
    }
}

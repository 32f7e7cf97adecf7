package io.timecoin.timecli.wallet;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletFile;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Hands out more addresses. */
@Command(
        name = "new-address",
        mixinStandardHelpOptions = true,
        description = "Hands out another address. The recovery phrase restores it.")
final class NewAddress implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final WalletOptions wallet = new WalletOptions();
    @Mixin private final NodeOptions node = new NodeOptions();

    @Option(
            names = "--count",
            paramLabel = "NUMBER",
            description = "How many. Default: ${DEFAULT-VALUE}.")
    private int count = 1;

    @Option(
            names = "--beyond-gap",
            description =
                    "Also after "
                            + AddressScan.GAP
                            + " unused addresses in a row; a restore then needs a wider --gap.")
    private boolean beyondGap;

    NewAddress(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(machine)) {
            int before = file.wallet().derived();
            if (count < 1 || count > Wallet.MAX_ADDRESSES - before) {
                throw CommandException.badInput(
                        "cannot add %d addresses: a wallet has at most %d, and this one has %d"
                                .formatted(count, Wallet.MAX_ADDRESSES, before));
            }
            int after = before + count;
            if (!beyondGap && after > AddressScan.GAP + 1) {
                requireWithinGap(file.wallet(), after);
            }
            file.update(content -> content.withDerived(after))
                    .addresses(before, after)
                    .forEach(address -> machine.terminal().print(address.toString()));
            if (machine.terminal().outFailed()) {
                machine.terminal()
                        .say(
                                "time-cli: the addresses were added; time-cli wallet addresses lists them");
            }
        }
        return ExitCode.OK.number();
    }

    private void requireWithinGap(Wallet content, int after)
            throws RpcException, NodeException, InterruptedException {
        try (RpcClient client = node.client(machine, content)) {
            NetworkIdentity.of(client).require(content);
            ProgressLines progress = new ProgressLines(machine);
            if (!new AddressScan(new RpcWalletNode(client, progress), progress)
                    .reaches(content, after)) {
                throw CommandException.badInput(
                        "a restore would miss an address that follows "
                                + AddressScan.GAP
                                + " unused ones: use those first, or give --beyond-gap and restore with a wider --gap");
            }
        }
    }
}

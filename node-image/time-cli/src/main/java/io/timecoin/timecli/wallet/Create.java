package io.timecoin.timecli.wallet;

import io.timecoin.api.Calls;
import io.timecoin.api.WalletCalls;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Genesis;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.SavedResult;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.ReconciliationMark;
import io.timecoin.wallet.Wallet;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a wallet and prints its recovery phrase. */
@Command(name = "create", description = "Creates a wallet and shows its recovery phrase.")
final class Create extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();

    @Option(
            names = "--genesis",
            paramLabel = "FILE",
            description = "The network's genesis file. Default: fetched from the node.")
    private Optional<Path> genesis = Optional.empty();

    Create(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        NewWallet.check(context, wallet);
        Mnemonic mnemonic = Mnemonic.generate();
        Genesis network =
                genesis.isPresent() ? SavedResult.genesis(genesis.get()) : node.call(context, Calls.genesis());
        // A new recovery phrase has paid nothing in the blocks so far, so it does not matter if they are pruned.
        long height = genesis.isPresent() ? 0 : node.call(context, WalletCalls.keptBlocks()).height();
        try (NewWallet created = new NewWallet(context, wallet)) {
            created.store(
                    network,
                    Wallet.create(network.type(), network.hash(), mnemonic)
                            .withReconciliation(ReconciliationMark.NONE.through(height)));
        }
        context.terminal()
                .printErr(
                        "This recovery phrase restores all of the wallet's coins; keep it where only you"
                                + " can find it:");
        context.terminal().printErr("");

        List<String> phrase =
                context.terminal().isErrShown() ? PhraseRows.of(mnemonic) : List.of("    " + mnemonic.words());
        phrase.forEach(context.terminal()::printErr);
        context.terminal().printErr("");
        // The recovery phrase is a result too, although it goes to standard error.
        return (context.terminal().errFailed() ? ExitCode.OUTPUT_LOST : ExitCode.OK).number();
    }
}

package io.timecoin.timecli.wallet;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Plural;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Genesis;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.ProgressReporter;
import io.timecoin.timecli.wallet.session.GapOption;
import io.timecoin.timecli.wallet.session.NodeSync;
import io.timecoin.timecli.wallet.session.RpcWalletNode;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.Mnemonic;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.ReconciliationMark;
import io.timecoin.wallet.Wallet;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Restores a wallet from its recovery phrase. */
@Command(
        name = "restore",
        description =
                "Restores a wallet from the recovery phrase on standard input, and scans for "
                        + "its addresses that hold coins.")
final class Restore extends WalletSubcommand {
    @Mixin private final NodeOptions node = new NodeOptions();

    @Mixin private final GapOption gap = new GapOption();

    Restore(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        CommandException.require(
                !wallet.readsPassphraseFrom(Path.of("/dev/stdin")) || context.terminal().isInputTyped(),
                "standard input carries the recovery phrase, so --passphrase-file must name another file");
        NewWallet.check(context, wallet);
        int unused = gap.addresses();
        try (RpcClient client = node.client(context)) {
            Genesis network = client.call(Calls.genesis());
            new NodeSync(context, client, network).require();
            Wallet first = Wallet.create(network.type(), network.hash(), Mnemonic.parse(words()));
            try (NewWallet restored = new NewWallet(context, wallet)) {
                int used = scan(client, first, unused);
                restored.store(network, first.withDerived(used).withReconciliation(ReconciliationMark.NONE.restored()));
                context.terminal().printErr(Plural.of(used, "address") + " found");
                context.terminal()
                        .printErr(
                                "the recovery phrase restores no imported keys; time-cli wallet import adds them again");
            }
        }
        return ExitCode.OK.number();
    }

    /** Returns how many addresses the wallet has used. */
    private int scan(RpcClient client, Wallet first, int unused) throws NodeException, InterruptedException {
        ProgressReporter progress = new ProgressReporter(context);

        RpcWalletNode chain = new RpcWalletNode(client, progress);
        int used = new AddressScan(chain, progress).count(first, unused);
        Rescan.warnIfPruned(chain, context.terminal());
        return used;
    }

    private String words() throws IOException {
        boolean typed = context.terminal().isInputTyped();
        if (typed) {
            context.terminal().printErr("Type or paste the recovery phrase, then an empty line:");
        }
        return words(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), typed);
    }

    /**
     * Reads lines until the input or the phrase ends. In a file, it ends with the maximum number of words.
     *
     * @param typed whether an empty line ends the phrase instead; left unread, it would answer the next prompt
     */
    static String words(BufferedReader in, boolean typed) throws IOException {
        StringBuilder text = new StringBuilder();
        int count = 0;
        while (typed || count < Mnemonic.MAX_WORDS) {
            String line = in.readLine();
            if (line == null || (typed && line.isBlank() && count > 0)) {
                break;
            }
            text.append(line).append('\n');
            count = Mnemonic.count(text.toString());
        }
        return text.toString();
    }
}

package io.timecoin.timecli.wallet.session;

import io.timecoin.cli.context.CliContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Base class of the commands that work on a wallet file. */
@Command(mixinStandardHelpOptions = true)
public abstract class WalletSubcommand implements Callable<Integer> {
    protected final CliContext context;

    @Mixin protected final WalletOptions wallet = new WalletOptions();

    protected WalletSubcommand(CliContext context) {
        this.context = context;
    }
}

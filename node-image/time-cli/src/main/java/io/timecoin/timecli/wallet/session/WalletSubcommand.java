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

    /** Call before a change of the wallet file that does no harm if it is repeated. */
    protected final void beforeSaving() {
        beforeSaving("run the command again to be sure");
    }

    /**
     * Call before a change of the wallet file, with the way to find out whether an interrupt came too late to stop it.
     */
    protected final void beforeSaving(String check) {
        context.terminal().onInterrupt("the change may have been saved; " + check);
    }
}

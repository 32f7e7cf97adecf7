package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressBook;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds or removes a watch-only address. */
@Command(name = "watch", description = "Adds a watch-only address, which balance and history --watched then include.")
final class Watch extends WalletSubcommand {

    @Parameters(paramLabel = "ADDRESS", description = "The address to watch.")
    private String address = "";

    @Option(names = "--stop", description = "Stop watching it.")
    private boolean stop;

    Watch(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Address watched = InputParser.address(address);
        try (WalletFile file = wallet.open(context)) {
            AddressBook book = file.wallet().book();
            AddressBook changed = stop ? book.withoutWatched(watched) : withWatched(file.wallet(), watched);
            beforeSaving();
            file.update(content -> content.withBook(changed));
        }
        return ExitCode.OK.number();
    }

    private static AddressBook withWatched(Wallet content, Address watched) {
        if (watched.network() != content.network()) {
            throw CommandException.badInput(watched + " is an address of the " + watched.network().wireName());
        }
        if (content.keys().containsKey(watched)) {
            throw CommandException.badInput("the wallet has the key of " + watched);
        }
        return CommandException.validate(() -> content.book().withWatched(watched));
    }
}

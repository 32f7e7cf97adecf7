package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.wallet.session.WalletOptions;
import io.timecoin.wallet.AddressBook;
import io.timecoin.wallet.WalletFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;

/** Sets or removes the label of an address. */
@Command(
        name = "label",
        mixinStandardHelpOptions = true,
        description =
                "Labels an address. Labels are stored only in the wallet file; the recovery "
                        + "phrase does not restore them.")
final class Label implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final WalletOptions wallet = new WalletOptions();

    @Parameters(index = "0", paramLabel = "ADDRESS", description = "Any address.")
    private String address = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "One line of up to 64 characters. Omit it to remove the label.")
    private String name = "";

    Label(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Address named = InputParser.address(address);
        try (WalletFile file = wallet.open(context)) {
            AddressBook book = file.wallet().book();
            AddressBook changed =
                    name.isBlank()
                            ? book.withoutLabel(named)
                            : CommandException.validate(() -> book.withLabel(named, name.strip()));
            file.update(content -> content.withBook(changed));
        }
        return ExitCode.OK.number();
    }
}

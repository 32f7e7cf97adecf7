package io.timecoin.timecli.wallet;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressBook;
import io.timecoin.wallet.WalletFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sets or removes the label of an address. */
@Command(
        name = "label",
        description =
                "Labels an address. Labels are stored only in the wallet file; the recovery "
                        + "phrase does not restore them.")
final class Label extends WalletSubcommand {

    @Parameters(index = "0", paramLabel = "ADDRESS", description = "Any address.")
    private String address = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "One line of up to 64 characters. Omit it to remove the label.")
    private String name = "";

    Label(CliContext context) {
        super(context);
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
            beforeSaving();
            file.update(content -> content.withBook(changed));
        }
        return ExitCode.OK.number();
    }
}

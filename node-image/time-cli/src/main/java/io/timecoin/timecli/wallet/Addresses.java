package io.timecoin.timecli.wallet;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.AddressBook;
import io.timecoin.wallet.WalletFile;
import java.util.LinkedHashSet;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the wallet's addresses. */
@Command(
        name = "addresses",
        description =
                "Lists the wallet's addresses, oldest first. In a terminal and in JSON, also "
                        + "lists labels and watch-only addresses.")
final class Addresses extends WalletSubcommand {

    @Mixin private final OutputOption output = new OutputOption();

    Addresses(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        try (WalletFile file = wallet.open(context)) {
            Set<Address> own = file.wallet().keys().keySet();
            AddressBook book = file.wallet().book();
            if (!output.isText() || (context.terminal().interactive() && !book.equals(AddressBook.EMPTY))) {
                output.print(context.terminal(), table(own, book));
            } else {
                own.forEach(address -> context.terminal().print(address.toString()));
            }
        }
        return ExitCode.OK.number();
    }

    /** Lists own addresses, then watch-only ones, then others that have a label. */
    private static ArrayNode table(Set<Address> own, AddressBook book) {
        Set<Address> all = new LinkedHashSet<>(own);
        all.addAll(book.watched());
        all.addAll(book.labels().keySet());
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        for (Address address : all) {
            String kind = book.watched().contains(address) ? "watched" : "other";
            rows.addObject()
                    .put("address", address.toString())
                    .put("label", book.label(address).orElse(null))
                    .put("kind", own.contains(address) ? "own" : kind);
        }
        return rows;
    }
}

package io.timecoin.timecli.wallet;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.api.Amounts;
import io.timecoin.cli.Terminal;
import io.timecoin.wallet.DepositFeed;
import java.io.IOException;

/**
 * Prints pages of deposits as one JSON object, without holding them. The cursor comes last unless there is only one
 * page.
 */
final class DepositsJson implements DepositFeed.Reader {
    private final Terminal terminal;
    private final JsonGenerator json;
    private boolean isFirst = true;

    DepositsJson(Terminal terminal) throws IOException {
        this.terminal = terminal;
        this.json = new JsonMapper().createGenerator(terminal.out()).useDefaultPrettyPrinter();
    }

    @Override
    public void read(DepositFeed.Page page, boolean isLast) throws IOException {
        if (isFirst) {
            json.writeStartObject();
            if (isLast) {
                json.writeStringField("cursor", page.cursor().toString());
            }
            json.writeArrayFieldStart("deposits");
        }
        for (DepositFeed.Deposit deposit : page.deposits()) {
            json.writeStartObject();
            json.writeStringField("cursor", deposit.cursor().toString());
            json.writeStringField("outpoint", deposit.coin().outpoint().toString());
            json.writeStringField("address", deposit.coin().owner().toString());
            json.writeNumberField("amount", Amounts.decimal(deposit.coin().value()));
            json.writeEndObject();
        }
        if (isLast) {
            json.writeEndArray();
            if (!isFirst) {
                json.writeStringField("cursor", page.cursor().toString());
            }
            json.writeEndObject();
            json.flush();
            terminal.print("");
        }
        isFirst = false;
    }
}

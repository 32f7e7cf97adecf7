package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node needs several calls to count millions of coins, and the user needs one command. */
class LongCountTest extends WithStubNode {
    private static final String BUSY = "{\"code\":-32004,\"message\":\"busy\",\"data\":{\"reason\":\"BUSY\"%s}}";

    LongCountTest(@TempDir Path folder) throws IOException {
        super(folder);
    }

    @ParameterizedTest
    @CsvSource({"get-tx-out-set-info, gettxoutsetinfo", "get-balance, getbalance"})
    void theCommandCallsUntilTheCountIsComplete(String command, String method) {
        node.answer(method, "1234567");
        node.refuseNext(method, BUSY.formatted(",\"percent_done\":30"));
        node.refuseNext(method, BUSY.formatted(",\"percent_done\":70"));

        assertThat(run(command)).as(err()).isZero();

        assertThat(out()).contains("1234567");
        assertThat(node.calls()).hasSize(3);
    }

    @Test
    void aNodeThatIsOverloadedIsNotCalledAgain() {
        node.refuse("gettxoutsetinfo", BUSY.formatted(""));

        assertThat(run("get-tx-out-set-info")).isOne();

        assertThat(node.calls()).hasSize(1);
    }
}

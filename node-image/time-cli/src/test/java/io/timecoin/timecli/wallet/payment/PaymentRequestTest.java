package io.timecoin.timecli.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Address;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PaymentRequestTest {
    private static final String ADDRESS = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";

    @ParameterizedTest
    @CsvSource({
        "'', ",
        "?amount=12.5, 1250000000",
        "?label=Caf%C3%A9&amount=0.00000001&message=two, 1",
        "?, ",
    })
    void linksAreRead(String parameters, Long units) {
        assertThat(PaymentRequest.parse("TIME://" + ADDRESS + parameters))
                .isEqualTo(new PaymentRequest(Address.parse(ADDRESS), Optional.ofNullable(units)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?amount=",
                "?amount=-1",
                "?amount=1,5",
                "?amount=1e3",
                "?amount=1&amount=2",
                "?amount=1&req-until=5",
                "x?amount=1"
            })
    void whatCannotBePaidAsAskedIsRefused(String rest) {
        assertThatThrownBy(() -> PaymentRequest.parse("time:" + ADDRESS + rest)).isInstanceOf(CommandException.class);
    }
}

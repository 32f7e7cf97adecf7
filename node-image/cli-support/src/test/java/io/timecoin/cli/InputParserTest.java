package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InputParserTest {
    private static final String ADDRESS = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";

    @ParameterizedTest
    @ValueSource(
            strings = {
                ADDRESS,
                " " + ADDRESS + "\r\n",
                "time:" + ADDRESS,
                "\u201c" + ADDRESS + "\u201d",
                "TIME05nNN WdKkeDKbDY4\u00A0rZF7keG3m\u200BhP7vw8Dwm"
            })
    void addressIsReadWithoutWhatCameAlongWithIt(String text) {
        assertThat(InputParser.address(text)).hasToString(ADDRESS);
    }

    @Test
    void anAddressInPlaceOfAnAmountIsQuotedWhole() {
        assertThatThrownBy(() -> InputParser.amount(ADDRESS)).hasMessageContaining(ADDRESS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1.5|150000000",
                "1.500|150000000",
                "1,5|150000000",
                "0,500|50000000",
                "1000,500|100050000000",
                "1.5 TIME|150000000",
                "TIME 2|200000000",
                "1 000|100000000000",
                "1\u00A0000,25|100025000000",
                "1\u2019000.25|100025000000",
                "1,500.25|150025000000",
                "1.500,25|150025000000",
                "1,500,000|150000000000000",
                "1.500.000|150000000000000"
            })
    void amountIsReadWithTheMarksOfAnyCountry(String text, long units) {
        assertThat(InputParser.amount(text)).isEqualTo(units);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1,500|1500|1.500", "12,345|12345|12.345", "1,000 TIME|1000|1.000"})
    void anAmbiguousAmountIsRefusedWithBothReadings(String text, String one, String other) {
        assertThatThrownBy(() -> InputParser.amount(text))
                .isInstanceOfSatisfying(
                        CommandException.class, refused -> assertThat(refused.exitCode()).isEqualTo(ExitCode.BAD_INPUT))
                .hasMessageContaining("can be " + one + " or " + other + " TIME");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "TIME",
                "-1",
                "1e3",
                "1 5",
                "1 00",
                "1,50,000",
                "1,5,5",
                "1.2.3",
                "1.500 000",
                "\u0663",
                "1,",
                ",5",
                "1.123456789"
            })
    void whatIsNoAmountIsRefused(String text) {
        assertThatThrownBy(() -> InputParser.amount(text)).isInstanceOf(CommandException.class);
    }
}

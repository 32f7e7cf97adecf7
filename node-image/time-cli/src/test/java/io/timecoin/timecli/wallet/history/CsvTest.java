package io.timecoin.timecli.wallet.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\t=1", " =1", "＝1"})
    void textIsNoFormula(String text) {
        assertThat(Csv.line(List.of(text))).isEqualTo("'" + text);
    }

    @Test
    void cellsStayApart() {
        assertThat(Csv.line(List.of("a,b", "say \"hi\"", "", "two\nlines", "12.5")))
                .isEqualTo("\"a,b\",\"say \"\"hi\"\"\",,\"two\nlines\",12.5");
    }
}

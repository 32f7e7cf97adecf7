package io.timecoin.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessStatTest {
    private static final String LINE =
            "4711 (%s) %s 1 4711 4711 0 -1 4228108 9120 0 0 0 312 41 0 0 20 0 %d 0 88210 0 0\n";

    @ParameterizedTest
    @CsvSource({"S, 1, false", "R, 30, false", "Z, 2, false", "Z, 1, true", "X, 1, true", "R, 0, true"})
    void aProcessHasExitedOnlyWhenItsLastThreadHas(String state, int threads, boolean exited) {
        assertThat(ProcessStat.parse(LINE.formatted("java", state, threads)).hasExited()).isEqualTo(exited);
    }

    @Test
    void aProcessIsExitingOnlyWithTheKernelsFlag() {
        String exiting = LINE.formatted("java", "R", 30);

        assertThat(ProcessStat.parse(exiting).isExiting()).isTrue();
        assertThat(ProcessStat.parse(exiting.replace("4228108", "4194560")).isExiting()).isFalse();
    }

    @Test
    void aNameMayContainSpacesAndParentheses() {
        assertThat(ProcessStat.parse(LINE.formatted("a) Z (b", "S", 30)))
                .isEqualTo(new ProcessStat("S", true, 30, 88_210));
    }
}

package io.timecoin.crds.check;

import static io.timecoin.crds.check.Documents.problems;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Validation of the time windows in which masternodes may be replaced. */
class WindowTest {
    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{start: '22:00', duration: 4h}",
                "{start: '00:00', duration: 24h, days: [Sat, Sun], timeZone: Europe/Berlin}",
                "{start: '05:30', duration: 1h30m, timeZone: America/Argentina/Buenos_Aires}"
            })
    void accepts(String window) {
        assertThat(problems(CHECKER.check(Documents.with("/spec/rollout/window", window)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "{start: '22:00', duration: 25h} ~ duration must be from 1m to 24h",
                "{start: '24:00', duration: 1h} ~ window.start",
                "{start: '22:00'} ~ window.duration",
                "{start: '22:00', duration: 1h, timeZone: Europe/Berln} ~ timeZone must be UTC or a name such as Europe/Berlin",
                "{start: '22:00', duration: 1h, timeZone: Local} ~ window.timeZone",
                "{start: '22:00', duration: 1h, days: [Monday]} ~ window.days"
            })
    void refuses(String window, String problem) {
        assertThat(problems(CHECKER.check(Documents.with("/spec/rollout/window", window))))
                .singleElement()
                .asString()
                .contains(problem);
    }
}

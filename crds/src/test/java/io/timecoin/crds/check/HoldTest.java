package io.timecoin.crds.check;

import static io.timecoin.crds.check.Documents.problems;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holding a rollout requires canaries. */
class HoldTest {
    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();

    @ParameterizedTest
    @ValueSource(strings = {"{canary: 1, soak: 30m, promotion: Manual}", "{canary: 2, soak: 1h 30m}", "{soak: 0m}"})
    void accepts(String rollout) {
        assertThat(problems(CHECKER.check(Documents.with("/spec/rollout", rollout)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{soak: 30m}", "{promotion: Manual}", "{canary: 1, soak: 1s, strategy: AllAtOnce}"})
    void refuses(String rollout) {
        assertThat(problems(CHECKER.check(Documents.with("/spec/rollout", rollout))))
                .singleElement()
                .asString()
                .contains("set canary to 1 or more");
    }
}

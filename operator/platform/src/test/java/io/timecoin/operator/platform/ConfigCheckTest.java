package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.PreflightResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigCheckTest {
    private static final String JVM = "Picked up _JAVA_OPTIONS: -Xmx160m\n";

    @Test
    void aCheckThatGetsAsFarAsItsMissingFileHasPassed() {
        String file = ConfigCheck.arguments("node.yaml").getLast().replace("keyFile=", "");

        assertThat(ConfigCheck.resultOf(2, JVM + "time-node: " + file + ": cannot be read\n"))
                .isEqualTo(new PreflightResult.Passed());
    }

    @Test
    void theNodesOwnErrorsFailItInOneLine() {
        String output =
                """
                time-node: environment variable TIME_P2P_ENCRYPTION: "require" is not one of off, preferred, required
                dialBackoffInitial: is longer than dialBackoffMax
                """;

        assertThat(ConfigCheck.resultOf(2, JVM + output))
                .isEqualTo(
                        new PreflightResult.Failed(
                                "environment variable TIME_P2P_ENCRYPTION: \"require\" is not one of off, preferred, required"
                                        + " dialBackoffInitial: is longer than dialBackoffMax"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | Unmatched arguments from index 0: config | exit code 2: Unmatched arguments from index 0: config",
                "1 | Error opening zip file: /shared/agent.jar | exit code 1: Error opening zip file: /shared/agent.jar",
                "1 | time-node: No space left on device | exit code 1: No space left on device",
                "137 | '' | exit code 137",
                "0 | '' | exit code 0"
            })
    void anythingElseSkipsIt(int exitCode, String output, String end) {
        assertThat(ConfigCheck.resultOf(exitCode, output))
                .isEqualTo(new PreflightResult.Skipped("the image did not check its settings: it ended with " + end));
    }
}

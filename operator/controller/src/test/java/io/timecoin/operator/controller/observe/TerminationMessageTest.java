package io.timecoin.operator.controller.observe;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateTerminatedBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminationMessageTest {
    private static final String OUTPUT =
            """
            time-node: 3 problems:
              environment variable TIME_LOG_FORMAT: "plain $1" is not one of text, json
              environment variable TIME_LOG_LEVEL: "s3cr3t
            s3cr3t" is not one of debug, info
              environment variable TIME_LOG_LEVLE: unknown; do you mean TIME_LOG_LEVEL?
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ]}, {name: x, envFrom: [{secretRef: {name: a}}|true
                    ], envFrom: [{configMapRef: {name: a}}|true
                    ], envFrom: [{secretRef: {name: a}}|false
                    , {name: TIME_LOG_LEVEL, value: x}], envFrom: [{secretRef: {name: a}}|true
                    , {name: TIME_LOG_LEVEL, valueFrom: {secretKeyRef: {name: a, key: b}}}|false
                    , {name: TIME_LOG_LEVEL, value: "$(OTHER)"}|false
                    """)
    void aValueIsQuotedUnlessItMayComeFromASecret(String sources, boolean isQuoted) {
        Pod pod =
                KUBERNETES.unmarshal(
                        "spec: {containers: [{name: node, env: [{name: TIME_LOG_FORMAT, value: x}%s]}]}"
                                .formatted(sources),
                        Pod.class);

        String message =
                TerminationMessage.of(pod, new ContainerStateTerminatedBuilder().withMessage(OUTPUT).build())
                        .orElseThrow();

        assertThat(message)
                .contains("\"plain $1\" is not one of", "variable TIME_LOG_LEVEL: ", "do you mean TIME_LOG_LEVEL?");
        assertThat(message.contains("s3cr3t")).isEqualTo(isQuoted);
    }

    @Test
    void theEndOfAValueWhoseStartTheKubeletHasCutOffIsNotQuoted() {
        String end = "s3cr3t\n".repeat(80) + "\" is not one of debug, info";

        assertThat(
                        TerminationMessage.of(
                                new Pod(),
                                new ContainerStateTerminatedBuilder().withExitCode(2).withMessage(end).build()))
                .hasValueSatisfying(
                        message -> assertThat(message).contains("see the Pod's log").doesNotContain("s3cr3t"));
    }
}

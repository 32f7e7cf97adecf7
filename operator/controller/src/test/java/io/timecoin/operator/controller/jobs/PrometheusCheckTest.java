package io.timecoin.operator.controller.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.stub.StubServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script of the manual's CronJob against a stub of Prometheus. It needs curl and jq. */
@Tag("slow")
class PrometheusCheckTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 | {"data": {"result": [{"value": [1, "0"]}]}}   | 0 | no slot was missed in 30m
                    200 | {"data": {"result": [{"value": [1, "2.1"]}]}} | 1 | 2.1 slots were missed in 30m
                    200 | {"data": {"result": []}}                      | 2 | namespace="coins",job="testnet-rpc"}[30m]
                    503 | unavailable                                   | 2 | Prometheus does not answer
                    """)
    void failsOnlyForAMissedSlot(int status, String answer, int exitCode, String message, @TempDir Path folder)
            throws Exception {
        String page = Files.readString(Path.of("../../docs/reference/user-gates.md"));
        CronJob manual =
                new KubernetesSerialization()
                        .unmarshal(
                                page.substring(page.indexOf("    apiVersion: batch/v1")).stripTrailing().stripIndent(),
                                CronJob.class);
        Container check =
                manual.getSpec().getJobTemplate().getSpec().getTemplate().getSpec().getContainers().getFirst();
        Path log = folder.resolve("termination-log");
        try (StubServer prometheus = new StubServer(exchange -> StubServer.respond(exchange, status, answer))) {
            ProcessBuilder job =
                    new ProcessBuilder(
                            Stream.concat(check.getCommand().stream(), check.getArgs().stream())
                                    .map(word -> word.replace("/dev/termination-log", log.toString()))
                                    .toList());
            check.getEnv().forEach(variable -> job.environment().put(variable.getName(), variable.getValue()));
            job.environment()
                    .putAll(
                            Map.of(
                                    "PROMETHEUS",
                                    prometheus.uri().toString(),
                                    "TIME_CHECK_NAMESPACE",
                                    "coins",
                                    "TIME_CHECK_NETWORK",
                                    "testnet",
                                    "no_proxy",
                                    "*"));

            assertThat(job.start().waitFor()).isEqualTo(exitCode);
        }
        assertThat(log).content().contains(message);
    }
}

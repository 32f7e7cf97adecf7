package io.timecoin.operator.controller.resources;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's heap size follows its pool's memory settings. */
class NodeHeapTest {
    private static final String VARIABLE = "_JAVA_OPTIONS";
    private static final Path FLAGS = Path.of("../../node-image/node/src/main/image/jvm.options");

    @ParameterizedTest
    @CsvSource({"384Mi, -Xmx160m", "1536Mi, -Xmx640m", "192Mi, -Xmx80m"})
    void heapIsAShareOfTheMemoryLimit(String limit, String flag) {
        assertThat(environment("resources: {limits: {memory: %s}}".formatted(limit))).containsEntry(VARIABLE, flag);
    }

    @Test
    void imageDefaultAppliesWithoutAMemoryLimit() {
        assertThat(environment("replicas: 3")).doesNotContainKey(VARIABLE);
    }

    @Test
    void userSettingOverridesTheHeap() {
        assertThat(environment("resources: {limits: {memory: 1Gi}}, env: [{name: _JAVA_OPTIONS, value: -Xmx900m}]"))
                .containsEntry(VARIABLE, "-Xmx900m");
    }

    @Test
    void jvmPrefersItToTheImageFlag() throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString()));
        Files.readAllLines(FLAGS).stream().filter(line -> line.startsWith("-")).forEach(command::add);
        command.addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
        ProcessBuilder java = new ProcessBuilder(command).redirectErrorStream(true);
        java.environment().put(VARIABLE, "-Xmx640m");

        String output = new String(java.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output).containsPattern("MaxHeapSize += " + (640L << 20) + " ");
    }

    private static Map<String, String> environment(String settings) {
        TimeNetwork network = GoldPool.network(settings);
        return requireNonNull(RevisionContent.of(network).pools().get("gold"))
                .getSpec()
                .getContainers()
                .getFirst()
                .getEnv()
                .stream()
                .filter(variable -> variable.getValue() != null)
                .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }
}

package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test that a push does not run has a workflow that does, and {@code timenet test --changed} names it. */
class TestSelectionTest {
    private static final Path ROOT = Path.of("../..");

    @ParameterizedTest
    @ValueSource(strings = {".ci/run --all", ".ci/nightly --fuzz"})
    void aNightlyJobRunsItWithTheHistoryOfThePreviousRelease(String command) throws IOException {
        assertThat(job("nightly.yaml", command).findValue("fetch-depth")).hasToString("0");
    }

    @Test
    void aNightlyJobRunsTheMutants() throws IOException {
        assertThat(job("nightly.yaml", ".ci/mutants").isObject()).isTrue();
    }

    @Test
    void aTagRunsEveryTest() throws IOException {
        assertThat(job("build.yaml", ".ci/run ${SCOPE:+").findValue("SCOPE").asText())
                .contains("startsWith(github.ref, 'refs/tags/v') && '--all'");
    }

    private static JsonNode job(String workflow, String command) throws IOException {
        return new YAMLMapper()
                .readTree(ROOT.resolve(".github/workflows").resolve(workflow).toFile())
                .get("jobs")
                .valueStream()
                .filter(job -> job.findValuesAsText("run").toString().contains(command))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no job runs " + command));
    }

    @Test
    void theListOfIntegrationTestsHasEveryEndToEndTestAndOnlyPathsThatExist() throws IOException {
        List<String> files = files();
        List<String> classes = new ArrayList<>();
        for (String line : Files.readAllLines(ROOT.resolve(".ci/integration-tests"))) {
            List<String> words = List.of(line.split(" ", -1));
            if (!line.startsWith("#")) {
                assertThat(words.subList(2, words.size()))
                        .allMatch(path -> files.stream().anyMatch(file -> file.contains(path)));
            }
            if (words.getFirst().equals("e2e/tests")) {
                classes.add("/" + words.get(1).replace('.', '/') + ".java");
            }
        }

        assertThat(files)
                .filteredOn(file -> file.startsWith("e2e/tests/") && file.endsWith("IT.java"))
                .hasSameSizeAs(classes)
                .allMatch(file -> classes.stream().anyMatch(file::endsWith));
    }

    private static List<String> files() throws IOException {
        Set<String> generated = Set.of(".git", ".timenet", "target");
        List<String> files = new ArrayList<>();
        Files.walkFileTree(
                ROOT,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes all) {
                        return generated.contains(String.valueOf(folder.getFileName()))
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes all) {
                        files.add(ROOT.relativize(file).toString());
                        return FileVisitResult.CONTINUE;
                    }
                });
        return files;
    }
}

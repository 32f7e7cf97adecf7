package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.ScriptRepository.Result;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/nightly} with stubs for Maven, JUnit and the parts that are scripts. */
class NightlyScriptTest {
    private final ScriptRepository repository;

    NightlyScriptTest(@TempDir Path folder) throws Exception {
        repository = new ScriptRepository(folder, ".ci/nightly");
        repository.write("lib/src/test/java/AFuzzTest.java", "@FuzzTest\nvoid fuzz() {}\n");
        repository.write("lib/target/test-class-path", "");
        repository.script(".ci/api-servers", "echo install micromamba; exit 77");
        repository.tool("mvn", "");
    }

    @Test
    void aSkippedPartFailsTheRunAndSaysWhatItNeeds() throws Exception {
        Result result = nightly("--only", "api-servers", "--may-skip", "^outages");

        assertThat(result.code()).isOne();
        assertThat(result.output()).contains("install micromamba", "list it in --may-skip", "1 of 1 parts failed");
    }

    @Test
    void aListedPartMayBeSkippedButNotFail() throws Exception {
        Result skipped = nightly("--only", "api-servers", "--may-skip", "^api-");
        repository.script(".ci/api-servers", "exit 1");
        Result failed = nightly("--only", "api-servers", "--may-skip", "^api-");

        assertThat(skipped.code()).as(skipped.output()).isZero();
        assertThat(failed.code()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"2, 0, passed, 0", "0, 0, skipped, 1", "1, 1, skipped, 1"})
    void aPartPassesOnlyIfAllItsTestsRan(int successful, int aborted, String outcome, int code) throws Exception {
        repository.tool(
                "java",
                "echo '[   %d tests aborted ]'; echo '[   %d tests successful ]'".formatted(aborted, successful));

        Result result = nightly("--only", "^fuzz");

        assertThat(result.code()).as(result.output()).isEqualTo(code);
        assertThat(result.output()).startsWith(outcome);
    }

    private Result nightly(String... arguments) throws Exception {
        return repository.run(".ci/nightly", Map.of(), arguments);
    }
}

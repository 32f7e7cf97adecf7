package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.ScriptRepository.Result;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/run} with stubs for the installation and the tests. */
class CiRunTest {
    private final ScriptRepository repository;

    CiRunTest(@TempDir Path folder) throws Exception {
        repository = new ScriptRepository(folder, ".ci/run");
        repository.write(".ci/programs", "echo everything=$everything\n");
        repository.write(".ci/clusters", "");
        repository.script(".ci/alerts", "");
        repository.script(".ci/report", "echo the closing line");
        repository.script("timenet", "echo \"timenet $*\"; [ \"$2\" != \"${FAILING:-}\" ]");
    }

    @Test
    void theQuickRunComesOnceAndTheSlowOneKeepsItsBuild() throws Exception {
        Result result = repository.run(".ci/run", Map.of());

        assertThat(result.code()).isZero();
        assertThat(result.output())
                .startsWith("everything=no\ntimenet test -Dfailsafe")
                .containsPattern("\ntimenet test --slow .*-Dquarkus.build.skip=true")
                .doesNotContain("--all")
                .endsWith("the closing line\n");
    }

    @Test
    void aFailedSlowRunFailsAfterTheClosingLine() throws Exception {
        Result result = repository.run(".ci/run", Map.of("FAILING", "--slow"));

        assertThat(result.code()).isOne();
        assertThat(result.output()).endsWith("the closing line\n");
    }

    @Test
    void allInstallsEverythingAndKeepsTheExitCode() throws Exception {
        Result result = repository.run(".ci/run", Map.of("FAILING", "--all"), "--all");

        assertThat(result.code()).isOne();
        assertThat(result.output()).startsWith("everything=yes\ntimenet test --all ").hasLineCount(2);
    }

    @Test
    void anUnknownArgumentIsRefused() throws Exception {
        assertThat(repository.run(".ci/run", Map.of(), "all")).isEqualTo(new Result(2, "usage: .ci/run [--all]\n"));
    }
}

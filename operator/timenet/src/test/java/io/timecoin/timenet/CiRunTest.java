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
                .startsWith("timenet test -DskipITs\neverything=no\n")
                .containsPattern("\ntimenet test --slow .*-Dquarkus.build.skip=true")
                .doesNotContain("--all")
                .endsWith("the closing line\n");
    }

    /** The installation and the quick tests each open one end of a pipe, which blocks until the other does too. */
    @Test
    void theInstallationRunsBesideTheQuickTestsAndEndsBeforeTheSlowOnes() throws Exception {
        repository.write(".ci/programs", "[ -e installed ] || { mkfifo pipe; read -r _ <pipe; touch installed; }\n");
        repository.script(
                "timenet",
                """
                if [ "$2" = --slow ]; then exec test -e installed; fi
                until [ -p pipe ]; do sleep 0.01; done
                echo >pipe
                """);

        assertThat(repository.run(".ci/run", Map.of()).code()).isZero();
    }

    @Test
    void aFailedQuickRunEndsTheRun() throws Exception {
        Result result = repository.run(".ci/run", Map.of("FAILING", "-DskipITs"));

        assertThat(result).isEqualTo(new Result(1, "timenet test -DskipITs\n"));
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

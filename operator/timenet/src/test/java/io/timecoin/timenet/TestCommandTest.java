package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.ScriptRepository.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts behind {@code timenet test} in a minimal repository, with a stub for Maven. */
class TestCommandTest {
    private static final String SKIPPED =
            """
            <testcase name="one" classname="a.OneIT"><skipped message="%s"/></testcase>
            """;

    private final ScriptRepository repository;

    TestCommandTest(@TempDir Path folder) throws Exception {
        repository = new ScriptRepository(folder, ".ci/test", ".ci/report", ".ci/allowed-skips");
    }

    @BeforeEach
    void createModules() throws Exception {
        repository.write(
                ".ci/integration-tests",
                """
                # MODULE CLASS PATH...
                app OneIT lib/core/ docs/tour.md
                app a.TwoIT /core/
                other *IT other/
                """);
        repository.write(
                "pom.xml",
                "<module>base</module>\n<module>lib/core</module>\n<module>app</module>\n<module>other</module>\n");
        module("base", "Base", "none");
        module("lib/core", "Core", "Base");
        module("app", "App", "Core");
        module("other", "Other", "Base");
        maven(0);
        repository.commit();
    }

    private void module(String folder, String name, String dependency) throws IOException {
        repository.write(
                folder + "/pom.xml",
                "  <artifactId>%s</artifactId>\n      <artifactId>%s</artifactId>\n".formatted(name, dependency));
        repository.write(folder + "/src/test/java/a/" + name + "Test.java", "");
        repository.write(folder + "/src/test/java/a/Helper.java", "");
    }

    @Test
    void theQuickRunCleansAndNamesWhatItLeavesOut() throws Exception {
        Result result = test("-o");

        assertThat(result.code()).isZero();
        assertThat(result.output()).startsWith("mvn -B -ntp -T 1.5C clean verify -o\n").contains("--slow adds");
    }

    @Test
    void mavenGetsTheSerialCollectorUnlessTheUserChoseOne() throws Exception {
        repository.tool("mvn", "echo \"$MAVEN_OPTS\"");

        assertThat(test().output()).contains("-XX:+UseSerialGC");
        assertThat(test(Map.of("MAVEN_OPTS", "-XX:+UseG1GC")).output())
                .contains("-XX:+UseG1GC")
                .doesNotContain("Serial");
    }

    @Test
    void allAddsTheProfileAndKeepsMavensExitCode() throws Exception {
        maven(3);

        Result result = test("--all");

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.output())
                .startsWith("mvn -B -ntp -T 1.5C -Pall,lint -Dbuilds.first=true clean verify\n")
                .doesNotContain("adds");
    }

    @Test
    void aModuleIsBuiltWithItsDependenciesAndTestedAlone() throws Exception {
        assertThat(test("lib/core/", "-o").output())
                .contains("-pl lib/core -am verify", "-Dtest=a.CoreTest ", "-Dit.test=none ", " -Pall -o\n");
    }

    @Test
    void anUnknownModuleIsRefusedWithTheKnownOnes() throws Exception {
        Result result = test("core");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.output()).contains("there is no module core", "    lib/core\n").doesNotContain("mvn");
    }

    @Test
    void slowKeepsTheBuildAndLintsEverything() throws Exception {
        assertThat(test("--slow").output())
                .startsWith("mvn -B -ntp -T 1.5C -Pslow,lint -Dbuilds.first=true -Dmatrices.sampled=true verify\n");
    }

    @Test
    void changedRunsAllUnitTestsOfWhatDiffersFromUpstreamAndTheQuickOnesOfItsDependents() throws Exception {
        repository.git("checkout --track -b work");
        repository.write("lib/core/src/main/java/A.java", "");
        repository.commit();

        assertThat(mavenRuns(test("--changed")))
                .noneMatch(run -> run.contains("clean"))
                .satisfiesExactly(
                        all ->
                                assertThat(all)
                                        .contains(
                                                "-pl lib/core -am verify -Dtest=a.CoreTest ",
                                                "-Pall,lint",
                                                "-Dlint.modules=lib/core -DskipITs"),
                        quick ->
                                assertThat(quick)
                                        .contains("-pl app -am verify -Dtest=a.AppTest ", "-DskipITs")
                                        .doesNotContain("-P"));
    }

    @Test
    void changedCountsNewFilesAndIndirectDependents() throws Exception {
        repository.write("base/src/main/java/A.java", "");

        assertThat(test("--changed", "HEAD").output()).contains("-pl base ", "-pl lib/core,app,other ");
    }

    @Test
    void aFailureOfTheChangedModulesEndsTheRunWithItsExitCode() throws Exception {
        repository.write("base/src/main/java/A.java", "");
        maven(3);

        Result result = test("--changed", "HEAD");

        assertThat(result.code()).isEqualTo(3);
        assertThat(mavenRuns(result)).hasSize(1);
    }

    @Test
    void aChangeOutsideTheModulesRunsOnlyQuickTests() throws Exception {
        repository.write("notes.txt", "");

        Result result = test("--changed", "HEAD");

        assertThat(mavenRuns(result))
                .singleElement()
                .asString()
                .contains("-pl base,lib/core,app,other ")
                .doesNotContain("-P");
        assertThat(result.output()).doesNotContain("integration tests");
    }

    @Test
    void aModuleWithoutTestsDoesNotHideTheTestsOfLaterOnes() throws Exception {
        repository.git("rm -r app/src");
        repository.commit();
        repository.write("notes.txt", "");

        assertThat(test("--changed", "HEAD").output()).contains("-Dtest=a.BaseTest,a.CoreTest,a.OtherTest ");
    }

    @Test
    void changedNamesTheIntegrationTestsThatCoverTheChange() throws Exception {
        repository.write("lib/core/src/main/java/A.java", "");

        assertThat(test("--changed", "HEAD").output())
                .contains("    ./timenet test app -Dtest=none -Dit.test='OneIT,a.TwoIT'\n")
                .doesNotContain("./timenet test other");
    }

    @Test
    void aChangedIntegrationTestIsNamedToo() throws Exception {
        repository.write("app/src/test/java/a/TwoIT.java", "");

        assertThat(test("--changed", "HEAD").output()).contains("-Dit.test='a.TwoIT'\n");
    }

    private static List<String> mavenRuns(Result result) {
        return result.output().lines().filter(line -> line.startsWith("mvn ")).toList();
    }

    @Test
    void withoutAChangeNothingRuns() throws Exception {
        assertThat(test("--changed", "main")).isEqualTo(new Result(0, "timenet: nothing has changed since main\n"));
    }

    @Test
    void withoutAnUpstreamBranchChangedAsksForACommit() throws Exception {
        Result result = test("--changed");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.output()).contains("name a commit or branch").doesNotContain("mvn");
    }

    @Test
    void theClosingLinesNameSlowSkippedFlakyAndFailedTestsOfThisRun() throws Exception {
        Path earlier = report("a.EarlierIT", SKIPPED.formatted("of an earlier run"));
        Files.setLastModifiedTime(earlier, FileTime.from(Instant.EPOCH));
        report(
                "a.OneIT",
                SKIPPED.formatted("no &quot;docker&quot; here").repeat(2)
                        + """
                        <testcase name="three" classname="a.OneIT" time="1">
                          <flakyFailure message="once"/>
                        </testcase>
                        <testcase name="four" classname="a.OneIT">
                          <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: needs /proc
                        \tat org.junit.jupiter.api]]></skipped>
                        </testcase>
                        <testcase name="five" classname="a.OneIT"><error message="always"/></testcase>
                        <testcase name="six" classname="a.OneIT"/>
                        """);

        Result result = test("--all");

        assertThat(result.code()).isZero();
        assertThat(result.output())
                .contains(
                        "72 s  a.OneIT\n",
                        "SKIPPED",
                        "2 a.OneIT: no \"docker\" here\n",
                        "1 a.OneIT: Assumption failed: needs /proc\n",
                        "FLAKY, passed only on a rerun; fix them:\na.OneIT.three\n",
                        "FAILED:\na.OneIT.five\n")
                .doesNotContain("earlier run")
                .endsWith("\n2 passed, 1 failed, 3 skipped\n");
    }

    @Test
    void aSlowTestIsNamedIfItRanAmongTheQuickOnesAndDoesNotFail() throws Exception {
        String tests =
                """
                <testcase name="long" classname="%1$s" time="12.5"/>
                <testcase name="short" classname="%1$s" time="4.9"/>
                """;
        report("surefire-reports", "a.QuickTest", tests.formatted("a.QuickTest"));
        report("slow-reports", "a.TaggedTest", tests.formatted("a.TaggedTest"));
        report("a.OneIT", tests.formatted("a.OneIT"));

        Result result = test();

        assertThat(result.code()).isZero();
        assertThat(result.output())
                .endsWith("tag them \"slow\":\n12 s  a.QuickTest.long\n6 passed, 0 failed, 0 skipped\n");
    }

    @Test
    void inCiASkipFailsTheRunUnlessItIsListed() throws Exception {
        report("a.OneIT", SKIPPED.formatted("the previous release is not in this shallow clone"));
        Result listed = test(Map.of("CI", "true"), "--all");
        report("a.TwoIT", SKIPPED.formatted("no cluster"));
        Result unlisted = test(Map.of("CI", "true"), "--all");

        assertThat(listed.code()).as(listed.output()).isZero();
        assertThat(unlisted.code()).isOne();
        assertThat(unlisted.output()).contains("Provide what these tests need:\na.TwoIT: no cluster\n");
    }

    private Path report(String testClass, String tests) throws IOException {
        return report("failsafe-reports", testClass, tests);
    }

    /** Writes a report with a future timestamp, as if the next run had written it. */
    private Path report(String folder, String testClass, String tests) throws IOException {
        Path report =
                repository.write(
                        "app/target/%s/TEST-%s.xml".formatted(folder, testClass),
                        "<testsuite version=\"3.0\" name=\"%s\" time=\"72.5\" tests=\"4\">\n%s</testsuite>\n"
                                .formatted(testClass, tests));
        return Files.setLastModifiedTime(report, FileTime.from(Instant.now().plusSeconds(3_600)));
    }

    private void maven(int exitCode) throws IOException {
        repository.tool("mvn", "echo \"mvn $*\"; exit " + exitCode);
    }

    private Result test(String... arguments) throws Exception {
        return test(Map.of(), arguments);
    }

    private Result test(Map<String, String> environment, String... arguments) throws Exception {
        return repository.run(".ci/test", environment, arguments);
    }
}
